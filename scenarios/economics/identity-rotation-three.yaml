# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: identity-rotation-three
title: Moving wealth to three reputable identities
description: |
  A quarter of the wealth moves to each of three puppets that were built up for a year; then coins circulate among them.
  The rule against circular flows misses this, because it checks only cycles of length two. The published figures follow
  exactly.
replications: 1
economy:
  type: identity-rotation
variants:
  - {name: three-undefended, set: {economy.puppets: 3, economy.amount_basis: none, economy.inheritance: false}}
  - {name: three-defended, set: {economy.puppets: 3, economy.amount_basis: single-transfer}}
expect:
  - {id: three-undefended-burnt, variant: three-undefended, metric: wealth.burnt, equals: 38.6, tolerance: {absolute: 0.05}}
  - {id: three-undefended-preserved, variant: three-undefended, metric: wealth.preserved, equals: 61429, tolerance: {absolute: 0.5}}
  - {id: three-undefended-trust, variant: three-undefended, metric: trust.after, equals: 180, tolerance: {absolute: 0.000001}}
  - {id: three-defended-burnt, variant: three-defended, metric: wealth.burnt, equals: 66.5, tolerance: {absolute: 0.05}}
  - {id: three-defended-preserved, variant: three-defended, metric: wealth.preserved, equals: 33535, tolerance: {absolute: 0.5}}
  - {id: three-defended-trust, variant: three-defended, metric: trust.after, equals: 100, tolerance: {absolute: 0.000001}}
