# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: market-sensitivity
title: What the results for nodes depend on
description: |
  A hundred nodes with fitted jobs, of which enough go unserved that a change shows in either direction. Each variant
  changes one assumption. The sources of the fitted inputs are credited in docs/paper.md.
# Versions of those sources: alibaba/clusterdata 7a6c496, InternLM/AcmeTrace 6d6ac9c, skypilot-org/spot-traces 221da1a,
# adriannutiu/gpu-rental-prices ae6435a.
replications: 10
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  groups:
    - name: members
      count: 100
      grows_to: 100
      leaves_per_year: 0.3
      buys:
        per_day: 0.1
        hours: {law: quantiles, shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1],
          values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]}
        machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]}
      sells: {price: 1 cr}
      decides: {type: node}
variants:
  - name: base
  - name: free
    set:
      economy.groups[0].sells.price: 0 cr
  - name: retries
    set:
      economy.groups[0].buys.retries: 2
  - name: waits
    set:
      economy.groups[0].buys.waits: 24 h
  - name: own-use
    set:
      economy.groups[0].buys.own_use: true
  - name: sizes
    set:
      economy.groups[0].buys.size: {law: choice, values: [1, 1, 2, 4]}
      economy.groups[0].sells.machines: 4
      economy.groups[0].sells.price: 0.5 cr
  - name: slow-admission
    set:
      economy.admission: {after: 14 d}
  - name: full-list
    set:
      economy.admission: {most: 80}
  - name: exchange
    set:
      economy.exchange: {price: 0.06, lot: 8 cr, keeps: 320 cr}
  - name: enough
    set:
      economy.groups[0].sells.enough: 640 cr
  - name: uneven
    set:
      economy.groups[0].buys.per_day: {law: lognormal, mean: 0.1, cv: 2}
  - name: outages
    set:
      economy.groups[0].sells.available: {law: choice, values: [0.17, 0.26, 0.35, 0.44, 0.535, 0.63, 0.72, 0.81, 0.9]}
      economy.shared_outages: 0.65
  - name: spread
    set:
      economy.groups[0].sells.spread: 0.38
  - name: few-neighbours
    set:
      economy.neighbours: 8
  - name: fast-leaving
    set:
      economy.groups[0].leaves_per_year: 1
  - name: few-admitted
    set:
      economy.groups[0].admitted: 0.2
  - name: steward-leaves
    set:
      economy.shocks: [{at: 365 d, stewards_silent: 1}]
  - name: busy
    set:
      economy.groups[0].count: 20
      economy.groups[0].grows_to: 20
      economy.groups[0].buys.per_day: 1
