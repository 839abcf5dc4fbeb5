# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: identity-rotation
title: Moving wealth to a reputable identity
description: |
  A rich identity under scrutiny moves half of its wealth to a puppet that was built up for 18 months, and takes a part back.
  Nothing is random, and the published figures follow exactly.
replications: 1
economy:
  type: identity-rotation
variants:
  - {name: undefended, set: {economy.amount_basis: none, economy.inheritance: false}}
  - {name: defended, set: {economy.amount_basis: single-transfer}}
expect:
  - {id: undefended-burnt, variant: undefended, metric: wealth.burnt, equals: 30, tolerance: {absolute: 0.05}}
  - {id: undefended-preserved, variant: undefended, metric: wealth.preserved, equals: 70000, tolerance: {absolute: 0.5}}
  - {id: undefended-delivered, variant: undefended, metric: wealth.delivered, equals: 25000, tolerance: {absolute: 0.5}}
  - {id: undefended-trust, variant: undefended, metric: trust.after, equals: 450, tolerance: {absolute: 0.000001}}
  - {id: undefended-circular, variant: undefended, metric: circular, equals: 0.17, tolerance: {absolute: 0.005}}
  - {id: undefended-evaded, variant: undefended, metric: evaded, equals: 100, tolerance: {absolute: 0}}
  - {id: defended-burnt, variant: defended, metric: wealth.burnt, equals: 48.8, tolerance: {absolute: 0.05}}
  - {id: defended-preserved, variant: defended, metric: wealth.preserved, equals: 51174, tolerance: {absolute: 0.5}}
  - {id: defended-delivered, variant: defended, metric: wealth.delivered, equals: 4751, tolerance: {absolute: 0.5}}
  - {id: defended-trust, variant: defended, metric: trust.after, equals: 100, tolerance: {absolute: 0.000001}}
  - {id: defended-circular, variant: defended, metric: circular, equals: 0.09, tolerance: {absolute: 0.005}}
  - {id: defended-evaded, variant: defended, metric: evaded, equals: 0, tolerance: {absolute: 0}}
