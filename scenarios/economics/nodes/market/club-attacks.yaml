# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: market-club-attacks
title: A club of five and hostile members
description: |
  The attackers are admitted. Their values were not searched.
replications: 100
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  groups:
    - name: members
      count: 5
      grows_to: 5
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - name: attackers
      count: 1
      sells: {price: 1 cr, machines: 4}
      decides: {type: undercutter, from: 730 d, quantile: 0}
variants:
  - name: hoarders
    set:
      economy.groups[1].count: 2
      economy.groups[1].decides.dumps: true
  - name: failing
    set:
      economy.groups[1].decides.under: 0.1
      economy.groups[1].decides.fails: 1
  - name: overpricer
    set:
      economy.groups[0].admitted: 0
      economy.groups[0].balance: 320 cr
      economy.groups[0].leaves_per_year: 0
      economy.groups[1].decides: {type: overpricer, from: 730 d}
