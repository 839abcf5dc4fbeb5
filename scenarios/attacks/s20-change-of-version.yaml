# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s20-change-of-version
title: All nodes upgrade to protocol v2 while sessions run
description: |
  Two sessions of two hours begin in protocol v1. An hour later every node restarts from its journal with v2. Open sessions end by
  the old rules, and new ones follow v2.
replications: 2
duration: 5 h
attack:
  id: S20
  attacker: nobody; this is what an update costs
  idea: |
    Money is locked under rules that the new program does not follow any more.
  defence: |
    A node runs both versions while a v1 session is open, and replays its inputs from the journal.
  happened:
    - {id: everybody-restarts, metric: sessions.crashes, over: every, at_least: 14}
    - {id: sessions-begin, metric: sessions.begun, over: every, at_least: 3}
  resisted:
    - {id: all-come-to-their-end, metric: sessions.paid, over: every, at_least: 3}
  controls:
    - {variant: journals-lost, without: journals}
network: {preset: omerta, nodes: 14, loss: off, overlay: {type: random-regular, degree: 6}}
workload:
  type: sessions
  session_duration: 2 h
  balance: 100 cr
  hourly_rate: 2 cr
  roles: {acquaintances: 13}
  metered: {from: 1 h, lock_duration: 150 min}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}
    - {at: 3 min, consumer: node_2, provider: node_3, amount: 10 cr}
    - {at: 65 min, consumer: node_4, provider: node_5, amount: 10 cr}
faults: [{type: crash, at: 1 h, duration: 1 min, nodes: all}]
variants:
  - {name: from-journals}
  - {name: journals-lost, set: {"faults[0].lose_durable_state": true}}
