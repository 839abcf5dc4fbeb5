# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: money-swarm
title: Random attacks on payments under random conditions
description: |
  An account with 100 credits signs up to seven locks for Sybil identities and honest providers, with conflicting locks,
  its own witnesses, receipts and closings, all timed near the protocol's deadlines. Swarm testing varies whether peers
  go offline, whether gossip takes up to 30 seconds or 29 minutes, and whether there is a 20-minute partition; one juror
  is Byzantine. Providers serve only locks that they can rely on. Every ledger must pay them, and no money may buy
  service twice.
replications: 300
network: {preset: omerta, nodes: 6}
workload:
  type: payments
  days: 7
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 5
  dealt: 100 cr
  allowance: 0 cr
  waits: true
  news: {within: 9 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 100 cr}, {name: liar, dealt: 49 cr}]
    drawn: 7
swarm:
  vary:
    - {key: workload.dozing, values: [0, 0.34, 0.5]}
    - {key: workload.news, values: ["{within: 29 min, held_back: true}", "{within: 30 s}", "{within: 9 min, held_back: true, split_at: 3 h, split_for: 20 min}"]}
    - {key: workload.attack.drawn, values: [3, 7, 12]}
expect:
  - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
  - {id: served-once, metric: payments.overspent, over: every, at_most: 0}
  - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
