# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: partition-during-consensus
title: A partition while cabals vote
description: |
  A lock starts every 1.5 seconds. After five seconds the network is partitioned in half for two minutes, and messages
  in flight are lost. Locks with a quorum on one side succeed; the others fail. New locks succeed after the partition,
  and no funds stay locked at the end.
replications: 10
network:
  preset: omerta
  nodes: 40
  loss: off
workload:
  type: sessions
  until: lock
  sessions: 100
  arrivals: periodic
  interval: "1500 ms"
faults:
  - {type: partition, at: "5 s", duration: "2 min", groups: [{fraction: 0.5}, others], in_flight: drop}
expect:
  - {id: some-fail, metric: sessions.failed, over: every, at_least: 1}
  - {id: some-are-made, metric: sessions.locked, over: every, at_least: 10}
