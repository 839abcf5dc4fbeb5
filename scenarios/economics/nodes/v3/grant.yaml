# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-grant
title: What the grant buys
description: |
  A hundred nodes with the lengths and sizes of a real cluster's jobs; docs/paper.md credits the sources.
  A variant is named after the hours that its grant buys.
seed: 3001
replications: 5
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
  - name: hours-320
  - name: hours-80
    set:
      economy.supply.grant: 80 cr
  - name: hours-160
    set:
      economy.supply.grant: 160 cr
  - name: hours-640
    set:
      economy.supply.grant: 640 cr
  - name: hours-80-by-price
    set:
      economy.groups[0].sells.price: 4 cr
