# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: balance-propagation
title: Later cabals learn of an account's earlier locks
description: |
  A faulty consumer with 100 credits locks 80 with one provider, then asks three others for 30 each. Their cabals learn
  of the first lock from the consumer's chain, whose head is in the request, and refuse. A lock of the remaining 20
  credits succeeds, and so does one of 100 after all locks have expired and been released.
replications: 20
network:
  preset: omerta
  nodes: 60
  loss: off
workload:
  type: sessions
  until: lock
  balance: 100 cr
  faulty: [{nodes: [node_0], behaviour: reckless-consumer}]
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 10 s, consumer: node_0, provider: node_2, amount: 30 cr}
    - {at: 11 s, consumer: node_0, provider: node_3, amount: 30 cr}
    - {at: 12 s, consumer: node_0, provider: node_4, amount: 30 cr}
    - {at: 30 s, consumer: node_0, provider: node_5, amount: 20 cr}
    - {at: 30 min, consumer: node_0, provider: node_6, amount: 100 cr}
expect:
  - {id: refused, metric: sessions.refused, over: every, equals: 3, tolerance: {absolute: 0}}
  - {id: served, metric: sessions.served, over: every, equals: 3, tolerance: {absolute: 0}}
