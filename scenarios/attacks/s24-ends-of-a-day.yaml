# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s24-ends-of-a-day
title: A lock that ends in a day and ten seconds
description: |
  A lock may last a day. One reaches some nodes ten seconds before its start, and the others half an hour later. Further locks are
  postdated or backdated. Each seed runs the worst of 12 attacks.
replications: 20
attack:
  id: S24
  attacker: an account with 100 credits
  idea: |
    If validity depended on the time of arrival, only some nodes would accept the lock.
  defence: |
    Validity follows from a lock's own fields.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
    - {property: one-word}
    - {property: relied-is-paid}
  controls:
    - {variant: judged-on-arrival, without: own-fields-only}
network: {preset: omerta, nodes: 8}
workload:
  type: payments
  days: 4
  balance: 0 cr
  hourly_rate: 20 cr
  acquaintances: 7
  dealt: 100 cr
  allowance: 0 cr
  waits: true
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 100 cr}, {name: second, money: 100 cr}, {name: third, money: 100 cr}]
    tries: 12
    moves:
      - {type: lock, at: 1 h, lock: a-day-ahead, by: thief, to: [node_0], amount: 90 cr, for: 24 h, starts_in: 10 s, told: [node_1, node_2, node_3]}
      - {type: lock, at: 1 h, lock: in-the-future, by: second, to: [node_0], amount: 90 cr, for: 20 h, starts_in: 20 min, told: [node_4, node_5]}
      - {type: lock, at: 3 h, lock: long-ago, by: third, to: [node_0], amount: 90 cr, for: 20 h, signed_before: 2 h, told: [node_6]}
variants:
  - {name: by-its-fields}
  - {name: judged-on-arrival, set: {workload.judged_on_arrival: true}}
  - {name: mixed-grace, set: {workload.grace: 14 d, workload.attack.graces: [0 d, 1 d, 7 d, 14 d]}}
