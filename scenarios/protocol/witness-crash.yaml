# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: witness-crash
title: Witnesses are down when a lock is made
description: |
  The consumer's first lock appoints the five other nodes as witnesses, and four must sign its next lock. With one
  witness down, that lock is made at once. With two down it is signed when they return, too late to be used, and the
  provider closes it without payment. A consumer that has detected their absence signs nothing.
replications: 5
duration: 30 min
network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  metered: {with_witnesses: all}
  roles: {consumers: [node_0], providers: [node_1]}
  session_duration: 2 min
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}
    - {at: 10 min, consumer: node_0, provider: node_1, amount: 10 cr}
faults:
  - {type: crash, at: 8 min, duration: 10 min, nodes: [node_2], in_flight: drop}
variants:
  - {name: one-gone}
  - {name: two-gone, set: {"faults[0].nodes": [node_2, node_3]}}
  - {name: two-long-gone, set: {"faults[0]": {type: crash, at: 3 min, duration: 15 min, nodes: [node_2, node_3]}}}
expect:
  - {id: both-are-served, variant: one-gone, metric: sessions.served, over: every, at_least: 2}
  - {id: at-once, variant: one-gone, metric: locks.p99, over: every, at_most: 5}
  - {id: the-second-comes-too-late, variant: two-gone, metric: sessions.served, over: every, at_most: 1}
  - {id: no-lock-is-signed, variant: two-long-gone, metric: sessions.settled, over: every, at_most: 1}
  - {id: the-consumer-is-blocked, variant: two-long-gone, metric: locks.blocked, over: every, at_least: 14 min}
  - {id: and-is-closed, variant: two-gone, metric: sessions.settled, over: every, at_least: 2}
