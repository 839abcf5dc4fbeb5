# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s22-laptops
title: A late double spend among laptops
description: |
  Forty nodes are each online for their own eight hours a day. One earns 16 credits, and the consumer publishes a conflicting lock
  61 minutes, 5 hours or 2 days later. Two members of each jury lie and are always online. A day later the provider wants to spend
  its earnings.
replications: 50
attack:
  id: S22
  attacker: an account with 17 credits and an ally, both trusted by all
  idea: |
    A node that was offline receives both locks at once, and cannot tell which was first.
  defence: |
    It asks its jury, takes a majority that is a fifth of the jury, and passes the finding on. A node that reaches too few jurors
    refuses the money.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: nine-of-ten-accept, metric: payments.accepted, over: interval, at_least: 90}
  controls:
    - {variant: nobody-asks, without: vouching}
  measures: {accepted: payments.accepted}
network: {preset: omerta, nodes: 40}
workload:
  type: payments
  days: 5
  balance: 0 cr
  hourly_rate: 16 cr
  acquaintances: 20
  dealt: 20 cr
  allowance: 0 cr
  waits: false
  news: {within: 30 s}
  awake_hours: 8
  attack:
    accounts: [{name: thief, money: 17 cr, dealt: 20 cr}, {name: liar, dealt: 20 cr}]
    moves:
      - {type: lock, at: 26 h, lock: sale, by: thief, to: [node_0], amount: 16 cr, for: 24 h}
      - {type: lock, at: 27.02 h, lock: rival, by: thief, to: [mule], amount: 16 cr}
variants:
  - {name: after-61-minutes}
  - {name: after-5-hours, set: {"workload.attack.moves[1].at": 31 h}}
  - {name: after-2-days, set: {"workload.attack.moves[1].at": 74 h}}
  - {name: nobody-asks, set: {workload.without: [vouch]}}
