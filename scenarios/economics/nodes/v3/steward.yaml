# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-steward
title: A steward admits itself
description: |
  From day 730 the steward of a hundred nodes admits identities of its own, and spends their grants on long rentals.
seed: 3001
replications: 5
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  shocks: [{at: 730 d, group: steward, steward_admits: 52}]
  groups:
    - name: members
      count: 100
      grows_to: 100
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - {name: steward, count: 1, decides: {type: dumper, from: 730 d, hours: 12}}
variants:
  - name: weekly
  - name: honest
    set:
      economy.shocks: []
  - name: daily
    set:
      economy.shocks[0].steward_admits: 365
  - name: weekly-80
    set:
      economy.supply.grant: 80 cr
  - name: weekly-640
    set:
      economy.supply.grant: 640 cr
  - name: daily-owners-stop
    set:
      economy.shocks[0].steward_admits: 365
      economy.groups[0].sells.enough: 640 cr
  - name: leaves
    set:
      economy.shocks: [{at: 730 d, stewards_silent: 1}]
