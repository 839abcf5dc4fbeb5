# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: paused-consumer
title: A consumer is suspended until its lock has expired
description: |
  A consumer is suspended for 15 minutes and receives nothing. When it resumes, its lock has expired, and the witnesses
  release it before the consumer detects that it never got a VM.

  Guards against: the aborted session refunding the lock a second time.
replications: 1
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  roles: {consumers: [node_0], providers: [node_1], witnesses: [node_2, node_3, node_4, node_5, node_6], acquaintances: 6}
  parameters: {CANDIDATE_FLOOR: 5}
  locks: [{at: 1 s, consumer: node_0, provider: node_1, amount: 5 cr}]
faults:
  - {type: pause, at: 3 s, duration: 950 s, nodes: [node_0]}
  - {type: partition, at: 3 s, duration: 940 s, groups: [[node_0], others], in_flight: drop}
agents:
  members:
    - name: miser
      nodes: [node_1]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold, messages: [VM_ALLOCATED, VM_READY]}]
expect:
  - {id: the-lock-is-released, metric: sessions.released, over: every, at_least: 1}
