# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-failing
title: Admitted providers fail on purpose
description: |
  86 providers connect to all 200 members and undercut them for two years. Then they break off every session just before
  its end. The steward expels nobody.
seed: 3001
replications: 10
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 200
      grows_to: 200
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - name: attackers
      count: 86
      sells: {price: 1 cr, machines: 4}
      decides: {type: undercutter, from: 730 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99, ahead: 60 s}
variants:
  - name: rules
  - name: budget-only
    set:
      economy.groups[0].decides.complaints: false
  - name: unguarded
    set:
      economy.groups[0].decides: {type: node, risk_budget: false, complaints: false}
expect:
  - {id: most-jobs-are-served, variant: rules, metric: trade.served_last_year, over: interval, at_least: 90}
