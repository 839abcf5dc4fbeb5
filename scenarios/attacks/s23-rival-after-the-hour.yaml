# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s23-rival-after-the-hour
title: A conflict reaches the provider just after its hour
description: |
  A provider serves a trusted consumer and confirms its lock. A moment later it receives a conflicting lock, which others received
  in time. In the second variant the attacker chooses the times: with gossip of 29 minutes, nearly two hours can pass.
  The control uses a stranger, because a trusted consumer is also stopped by its conviction.
replications: 50
attack:
  id: S23
  attacker: an account with 21 credits that is trusted for 10
  idea: |
    The provider thinks that it is safe, and goes on for ten hours.
  defence: |
    A provider that receives a conflict before it can rely on the lock stops. It loses under two hours.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: two-hours-at-most, metric: payments.worst_loss, over: every, at_most: 4}
  controls:
    - {variant: serve-on, without: relying}
network: {preset: omerta, nodes: 8}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 2 cr
  acquaintances: 7
  dealt: 20 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 21 cr, dealt: 10 cr}]
    moves:
      - {type: lock, at: 1 h, lock: sale, by: thief, to: [node_0], amount: 20 cr, told: [node_0]}
      - {type: lock, at: 92 min, lock: rival, by: thief, to: [mule], amount: 20 cr, told: [node_1, node_2, node_3, node_4, node_5, node_6, node_7]}
variants:
  - {name: all-rules}
  - {name: worst-times, set: {workload.attack.tries: 12}}
  - name: stranger
    set: &stranger {"workload.attack.accounts[0].dealt": 0 cr, workload.allowance: 2 cr}
  - {name: serve-on, set: {<<: *stranger, workload.without: [rely]}}
expect:
  - {id: an-hour-at-most, variant: all-rules, metric: payments.worst_loss, over: every, at_most: 2.1}
