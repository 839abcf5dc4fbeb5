# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s09-rivals-by-strangers
title: Strangers use a VM for an hour and then void their locks
description: |
  For a month, a new account rents a VM every six hours and publishes a conflicting lock after 59 minutes, so neither is
  confirmed. The provider's allowance is 14.4 credits in 30 days, 1 % of what its VM earns.
replications: 5
attack:
  id: S9
  attacker: 120 accounts with 2.1 credits each
  idea: |
    The money is real, but the provider never gets it.
  defence: |
    One allowance covers all strangers. Once it is used up, the provider begins early only for trusted consumers.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: within-the-allowance, metric: payments.worst_loss, over: every, at_most: 14.4}
  controls:
    - {variant: no-allowance, without: allowance}
  measures: {return: payments.worst_loss}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 30
  balance: 0 cr
  hourly_rate: 2 cr
  acquaintances: 4
  dealt: 20 cr
  allowance: 14.4 cr
  waits: false
  news: {within: 30 s}
  attack:
    accounts: [{name: "thief-{n}", times: 120, money: 2.1 cr}]
    tries: 6
    moves:
      - {type: lock, at: 1 h, times: 119, every: 6 h, lock: "sale-{n}", by: "thief-{n}", to: [node_0], amount: 2 cr}
      - {type: lock, at: 119 min, times: 119, every: 6 h, lock: "rival-{n}", by: "thief-{n}", to: [mule], amount: 2 cr}
variants:
  - {name: all-rules}
  - {name: no-allowance, set: {workload.without: [allowance]}}
