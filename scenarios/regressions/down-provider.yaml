# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: down-provider
title: A provider that is down when its unpaid minute ends
description: |
  The consumer signs nothing. Its provider crashes during the minute that it serves unpaid, and restarts too soon to
  count as having been offline. Its downtime must not count beyond that minute.
replications: 1
duration: 1 h
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: sessions
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 1 cr}
faults:
  - {type: pause, at: 125 s, nodes: [node_0]}
  - {type: crash, at: 160 s, duration: 50 s, nodes: [node_1]}
expect:
  - {id: the-rental-begins, metric: sessions.served, over: every, at_least: 1}
