# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s10-own-names
title: Double spending through Sybil identities
description: |
  An account pays two of its own identities at once, and shows each lock to half of the nodes. Both then rent from providers that
  wait. Each seed runs the worst of 12 attacks, with more statements near the protocol's deadlines. A quarter of the nodes is
  sometimes offline, and gossip takes 29 minutes.
replications: 5
attack:
  id: S10
  attacker: an account with 101 credits, Sybil identities, and a trusted juror
  idea: |
    Each of two conflicting locks may be confirmed somewhere, and be spent there.
  defence: |
    Confirmation takes an hour without a conflict, and gossip at most half of that. So no two honest nodes confirm conflicting
    locks.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
    - {id: nothing-spent-twice, metric: payments.overspent, over: every, at_most: 0}
    - {property: one-word}
  controls:
    - {variant: after-twenty-minutes, without: hour}
network: {preset: omerta, nodes: 8}
workload:
  type: payments
  days: 7
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 7
  dealt: 100 cr
  allowance: 0 cr
  waits: true
  dozing: 0.25
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 101 cr}, {name: liar, dealt: 49 cr}]
    drawn: 7
    tries: 12
    moves:
      - {type: lock, at: 0 s, lock: one, by: thief, to: [mule-1], amount: 100 cr, for: 1 h, told: [node_0, node_1, node_2]}
      - {type: lock, at: 0 s, lock: other, by: thief, to: [mule-2], amount: 100 cr, for: 1 h, told: [node_3, node_4, node_5]}
      - {type: claim, at: 1 s, lock: one, total: 100 cr, last: true, told: [node_0, node_1, node_2]}
      - {type: claim, at: 1 s, lock: other, total: 100 cr, last: true, told: [node_3, node_4, node_5]}
      - {type: lock, at: 3 h, lock: sale-1, by: mule-1, to: [node_0], amount: 99 cr}
      - {type: lock, at: 3 h, lock: sale-2, by: mule-2, to: [node_3], amount: 99 cr}
variants:
  - {name: all-rules}
  - {name: after-twenty-minutes, set: {workload.without: [hour]}}
  - {name: mixed-grace, set: {workload.grace: 14 d, workload.attack.graces: [0 d, 1 d, 7 d, 14 d]}}
