# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: released-and-settled
title: A lock is released while its settlement is in flight
description: |
  A provider never delivers its VM. The consumer is partitioned and misses the settlement. When it reconnects, the lock
  has expired and the witnesses release it.

  Guards against: the settlement refunding the lock a second time.
replications: 1
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  roles: {consumers: [node_0], providers: [node_1], witnesses: [node_2, node_3, node_4, node_5, node_6], acquaintances: 6}
  parameters: {CANDIDATE_FLOOR: 5}
  locks: [{at: 1 s, consumer: node_0, provider: node_1, amount: 5 cr}]
faults:
  - {type: partition, at: 30 s, duration: 871 s, groups: [[node_0], others], in_flight: drop}
agents:
  members:
    - name: miser
      nodes: [node_1]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold, messages: [VM_ALLOCATED, VM_READY]}]
expect:
  - {id: the-lock-is-released, metric: sessions.released, over: every, at_least: 1}
