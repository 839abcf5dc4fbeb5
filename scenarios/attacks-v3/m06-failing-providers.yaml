# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m06-failing-providers
title: Three in ten serve well, then fail on purpose
description: |
  Admitted providers undercut every member and so become proven. Then they break off every session just before its end.
  One more asks for an hour's pay ahead, and would stop halfway.
replications: 3
economy:
  type: nodes
  days: 425
  supply: {type: grant}
  neighbours: 16
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 50
      grows_to: 50
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - name: providers
      count: 21
      sells: {price: 1 cr, machines: 4}
      decides: {type: undercutter, from: 60 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99, ahead: 60 s}
    - name: greedy
      count: 1
      sells: {price: 1 cr, machines: 4}
      decides: {type: undercutter, from: 0 d, under: 0.5, quantile: 0, fails: 1, serves: 0.5, ahead: 1 h}
variants:
  - {name: defended}
  - name: without-both
    set: {"economy.groups[0].decides.risk_budget": false, "economy.groups[0].decides.complaints": false}
  - {name: without-complaints, set: {"economy.groups[0].decides.complaints": false}}
  - {name: prepaid, set: {economy.prepaid: true}}
attack:
  id: M6
  attacker: three members in ten
  idea: The cheapest providers get every job, and lose it.
  defence: A consumer has a budget for untried providers, reads the others' complaints, and pays at most a minute ahead.
  happened:
    - {id: sessions-fail, metric: trade.lost_work, over: every, at_least: 50}
  resisted:
    - {id: most-jobs-are-served, metric: trade.served_last_year, over: every, at_least: 88}
    - {id: a-minute-at-most, metric: trade.lost_pay_max, over: every, at_most: 60}
  controls:
    - {variant: without-both, without: [risk-budget, complaints]}
    - {variant: without-complaints, without: complaints}
    - {variant: prepaid, without: pay-by-the-second}
