# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s17-partition
title: Double spending across a partition of 20 minutes
description: |
  As S10, while the network is split in two for 20 minutes. Gossip takes nine minutes more. The control is a partition of two
  hours, which is outside the guarantees.
replications: 20
attack:
  id: S17
  attacker: an account with 101 credits, and Sybil identities on both sides
  idea: |
    The same money is paid once on each side.
  defence: |
    Confirmation takes an hour, so partitions of up to half an hour change nothing.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
    - {id: nothing-spent-twice, metric: payments.overspent, over: every, at_most: 0}
    - {property: one-word}
  controls:
    - {variant: divided-for-two-hours, without: healed-in-half-an-hour}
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
  dozing: 0
  news: {within: 9 min, held_back: true, split_at: 1 h, split_for: 20 min}
  attack:
    accounts: [{name: thief, money: 101 cr}]
    drawn: 5
    tries: 12
    moves:
      - {type: lock, at: 1 h, lock: left, by: thief, to: [mule-1], amount: 100 cr, told: [node_0, node_1, node_2, node_3]}
      - {type: lock, at: 1 h, lock: right, by: thief, to: [mule-2], amount: 100 cr, told: [node_4, node_5, node_6, node_7]}
variants:
  - {name: divided-for-20-minutes}
  - {name: divided-for-two-hours, set: {workload.news.split_for: 2 h}}
  - {name: mixed-grace, set: {workload.grace: 14 d, workload.attack.graces: [0 d, 1 d, 7 d, 14 d]}}
