# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s35-trust-every-month
title: The same trust is taken every month
description: |
  A Sybil identity trades 10 credits honestly. Every 31 days it then rents with money that only the provider confirms. It signs no
  conflict itself, so it is never convicted. An hour costs 2 credits.
replications: 3
attack:
  id: S35
  attacker: two accounts, one of them trusted for 10 credits
  idea: A risk expires after 30 days, and the trust would be free again.
  defence: Service that was never paid stays at risk with its consumer.
  happened:
    - {id: the-trust-is-taken, metric: payments.worst_loss, over: every, at_least: 8}
  resisted:
    - {id: trades-once-and-two-hours, metric: payments.worst_loss, over: every, at_most: 14}
  controls:
    - {variant: losses-expire, without: lasting-loss}
  measures: {return: payments.worst_loss}
network: {preset: omerta, nodes: 6}
workload:
  type: payments
  days: 130
  balance: 0 cr
  hourly_rate: 2 cr
  acquaintances: 5
  dealt: 20 cr
  allowance: 0 cr
  waits: false
  dozing: 0
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 100 cr}, {name: mule, money: 10.1 cr}]
    tries: 12
    moves:
      - {type: lock, at: 1 h, lock: gift, by: thief, to: [mule], amount: 99 cr, for: 1 h, told: [node_0]}
      - {type: claim, at: 61 min, lock: gift, total: 99 cr, last: true, told: [node_0]}
      - {type: lock, at: 100 min, lock: rival, by: thief, to: [other], amount: 2 cr, told: [node_1, node_2, node_3, node_4, node_5]}
      - {type: lock, at: 5 h, lock: fair, by: mule, to: [node_0], amount: 10 cr, for: 9 h}
      - {type: lock, at: 2 d, lock: first, by: mule, after: fair, to: [node_0], amount: 20 cr, for: 12 h}
      - {type: lock, at: 33 d, lock: second, by: mule, after: first, to: [node_0], amount: 20 cr, for: 12 h}
      - {type: lock, at: 64 d, lock: third, by: mule, after: second, to: [node_0], amount: 20 cr, for: 12 h}
      - {type: lock, at: 95 d, lock: fourth, by: mule, after: third, to: [node_0], amount: 20 cr, for: 12 h}
variants:
  - {name: all-rules}
  - {name: losses-expire, set: {workload.without: [lasting-loss]}}
