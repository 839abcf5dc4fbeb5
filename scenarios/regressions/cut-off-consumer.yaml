# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: cut-off-consumer
title: A consumer is partitioned when its lock expires
description: |
  A provider never acknowledges a lock, and the consumer is partitioned for longer than it retries the release. The
  funds must return to it once no settlement is possible.

  Guards against: funds that stay locked for ever.
replications: 1
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  roles: {consumers: [node_0], providers: [node_1], witnesses: [node_2, node_3, node_4, node_5, node_6], acquaintances: 6}
  parameters: {CANDIDATE_FLOOR: 5}
  locks: [{at: 1 s, consumer: node_0, provider: node_1, amount: 5 cr}]
faults:
  - {type: partition, at: 30 s, duration: 1 h, groups: [[node_0], others], in_flight: drop}
agents:
  members:
    - name: miser
      nodes: [node_1]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold, messages: [LOCK_ACKNOWLEDGEMENT]}]
expect:
  - {id: nobody-releases-the-lock, metric: sessions.released, over: every, at_most: 0}
  - {id: which-takes-a-month, metric: run.virtual_time, at_least: 2000000}
