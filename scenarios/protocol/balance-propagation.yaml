# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: balance-propagation
title: Every provider learns of an account's locks
description: |
  A faulty consumer with 100 credits locks 80 with one provider, then skips its own balance check and asks three others
  for 30 each. They have received the first lock, and refuse. A lock of 15 succeeds. Each closing frees the remainder of
  its lock at once, so a lock of 95 succeeds a quarter of an hour later.
replications: 10
duration: 40 min
network: {preset: omerta, nodes: 12, loss: off, overlay: {type: random-regular, degree: 5}}
workload:
  type: sessions
  balance: 100 cr
  session_duration: 5 min
  metered: {lock_duration: 10 min}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 3 min, consumer: node_0, provider: node_2, amount: 30 cr}
    - {at: 190 s, consumer: node_0, provider: node_3, amount: 30 cr}
    - {at: 200 s, consumer: node_0, provider: node_4, amount: 30 cr}
    - {at: 4 min, consumer: node_0, provider: node_5, amount: 15 cr}
    - {at: 20 min, consumer: node_0, provider: node_6, amount: 95 cr}
  ledger: {admitted: [node_0]}
  faulty: [{nodes: [node_0], behaviour: reckless-consumer}]
expect:
  - {id: six-are-asked-for, metric: sessions.begun, over: every, equals: 6, tolerance: {absolute: 0}}
  - {id: served, metric: sessions.served, over: every, equals: 3, tolerance: {absolute: 0}}
