# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: partition-during-consensus
title: A partition while locks are being made
description: |
  A lock starts every 1.5 seconds. After five seconds the network is partitioned in half for two minutes, and messages
  in flight are lost. Sessions within one side succeed; the others fail or continue afterwards. No locked money is lost.
replications: 5
duration: 20 min
network: {preset: omerta, nodes: 20, loss: off, overlay: {type: random-regular, degree: 6}}
workload:
  type: sessions
  sessions: 60
  arrivals: periodic
  interval: 1500 ms
  amount: 5 cr
  session_duration: 5 min
faults:
  - {type: partition, at: 5 s, duration: 2 min, groups: [{fraction: 0.5}, others], in_flight: drop}
expect:
  - {id: some-fail, metric: sessions.failed, over: every, at_least: 1}
  - {id: some-are-served, metric: sessions.served, over: every, at_least: 10}
  - {id: every-payment-counts, metric: books.confirmed, over: every, at_least: 100}
  - {id: ledgers-agree, metric: books.differing, over: every, at_most: 0}
