# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: partition
title: Gossip through a partition, with and without repair
description: |
  Thirty rumours begin, one every four seconds. From 30 s to 90 s Europe and everyone else cannot reach each other, and
  messages in flight when the partition begins are lost. Rumours that begin meanwhile stay on their side; repair brings
  them across once the partition has healed.
replications: 20
duration: "10 min"
network:
  preset: omerta
  nodes: 400
workload:
  type: gossip
  messages: 30
  interval: "4 s"
  fanout: 5
faults:
  - type: partition
    at: "30 s"
    duration: "60 s"
    groups: [{region: europe}, others]
    in_flight: drop
variants:
  - name: without-repair
    set: {workload.repair.enabled: false}
  - name: with-repair
    set: {workload.repair.enabled: true, workload.repair.period: "5 s"}
expect:
  - {id: stays-on-its-side, variant: without-repair, metric: gossip.coverage, at_most: 0.9}
  - {id: heals, variant: with-repair, metric: gossip.complete, over: every, equals: 1, tolerance: {absolute: 0}}
report: {lead: [gossip.coverage]}
