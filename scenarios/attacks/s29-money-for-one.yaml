# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s29-money-for-one
title: Money that only one provider confirms is spent there
description: |
  An account pays its Sybil identity, and times a conflict so that only one provider confirms the payment. The identity later
  rents that provider's VM for a day, or repeatedly. An hour costs 2 credits, the whole allowance.
replications: 10
attack:
  id: S29
  attacker: an account with 50 credits, and Sybil identities
  idea: |
    The lock of the rental has no conflict, and its payments would add trust.
  defence: |
    After two hours, a lock that is not firm needs half of the jury, or trust and allowance for each hour. Such money adds trust
    only with that half.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: two-hours-at-most, metric: payments.worst_loss, over: every, at_most: 4}
  controls:
    - {variant: serve-on, without: relying}
  measures: {return: payments.worst_loss}
network: {preset: omerta, nodes: 8}
workload:
  type: payments
  days: 5
  balance: 0 cr
  hourly_rate: 2 cr
  acquaintances: 7
  dealt: 20 cr
  allowance: 2 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 50 cr}]
    tries: 12
    moves:
      - {type: lock, at: 1 h, lock: gift, by: thief, to: [mule], amount: 49 cr, for: 1 h, told: [node_0]}
      - {type: claim, at: 61 min, lock: gift, total: 49 cr, last: true, told: [node_0]}
      - {type: lock, at: 100 min, lock: rival, by: thief, to: [other], amount: 2 cr, told: [node_1, node_2, node_3, node_4, node_5, node_6, node_7]}
      - {type: lock, at: 5 h, lock: sale, by: mule, to: [node_0], amount: 48 cr, for: 24 h}
variants:
  - {name: all-rules}
  - name: little-by-little
    set:
      workload.attack.moves[3]: {type: lock, at: 5 h, times: 12, every: 7 h, lock: "sale-{n}", by: mule, after: "sale-{n-1}", to: [node_0], amount: 3.9 cr, for: 3 h}
  - {name: serve-on, set: {workload.without: [rely]}}
  - {name: mixed-grace, set: {workload.grace: 14 d, workload.attack.graces: [0 d, 1 d, 7 d, 14 d]}}
