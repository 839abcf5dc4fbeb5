# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: on-live-nodes
title: A small network for comparison with live nodes
description: |
  Seven nodes, all of them witnesses, have three sessions, each from the lock to the closing. "omerta devnet compare"
  runs the same on live nodes, which begin with the same keys and money, and compares the sessions and the ledgers.
  Some datagrams are lost, duplicated or reordered.
duration: 75 s
warm_up: 10 s
network:
  preset: omerta
  nodes: 7
  loss: off
  overlay: {type: complete}
workload:
  type: sessions
  signer: ed25519
  delivery: repeated
  balance: 1000 cr
  hourly_rate: 2 cr
  session_duration: 15 s
  locks:
    - {at: 10 s, consumer: node_1, provider: node_2, amount: 5 cr}
    - {at: 12 s, consumer: node_3, provider: node_4, amount: 5 cr}
    - {at: 40 s, consumer: node_1, provider: node_2, amount: 5 cr}
faults:
  - {type: loss, at: 0 s, duration: 75 s, nodes: all, probability: 0.02}
  - {type: duplicate, at: 0 s, duration: 75 s, nodes: all, probability: 0.02}
  - {type: reorder, at: 0 s, duration: 75 s, nodes: all, probability: 0.05, max_delay: 100 ms}
expect:
  - {id: paid, metric: sessions.paid, over: every, equals: 3, tolerance: {absolute: 0}}
