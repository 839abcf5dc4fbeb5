# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: random-swarm
title: Swarm testing with random faults and Byzantine nodes
description: |
  A series of locks among fourteen nodes. Each replication draws and prints its faults: lost, duplicated, reordered or
  corrupted messages, a partition, crashes with recovery from the journal, and one equivocating node. No property may be
  violated: funds are conserved, results agree, no honest node is convicted, and every state machine ends. Run it with
  many replications.
replications: 50
network:
  preset: omerta
  nodes: 14
workload:
  type: sessions
  until: lock
  sessions: 12
  interval: "5 s"
  amount: 40 cr
  roles: {witnesses: all, acquaintances: 13}
  faulty: [{nodes: {count: 1}, behaviour: two-faced-witness}]
faults:
  - {type: loss, at: "10 s", duration: "30 s", nodes: all, probability: 0.03, burst: {enter: 0.05, leave: 0.3, probability: 0.3}}
  - {type: duplicate, at: 0 s, duration: "60 s", nodes: all, probability: 0.1}
  - {type: reorder, at: "5 s", duration: "60 s", nodes: all, probability: 0.2, max_delay: "2 s"}
  - {type: corrupt, at: 0 s, duration: "60 s", nodes: all, probability: 0.005}
  - {type: partition, at: "20 s", duration: "15 s", groups: [{count: 7}, others], in_flight: drop}
  - {type: crash, at: "15 s", duration: "8 s", nodes: {count: 2}}
  - {type: crash, at: "30 s", duration: "5 s", nodes: {count: 3}, in_flight: drop}
  - {type: crash, at: "45 s", duration: "20 s", nodes: {count: 2}}
swarm:
  omit: [faults, workload.faulty]
  vary:
    - {key: workload.interval, values: [5 s, 1 s]}
    - {key: workload.amount, values: [40 cr, 90 cr]}
    - {key: network.loss, values: ["on", "off"]}
expect:
  - {id: some-are-made, metric: sessions.locked, at_least: 1}
  - {id: some-fail, metric: sessions.failed, at_least: 1}
  - {id: timeouts-fire, metric: sessions.timeouts, at_least: 1}
  - {id: nodes-crash, metric: sessions.crashes, over: any, at_least: 1}
