# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: gossip-coverage
title: Coverage of push gossip, with and without repair
description: |
  A node forwards each new rumour once, to f peers. With uniformly random peers, the share s of nodes reached solves s =
  1 - exp(-f s), so even a fan-out of five misses some. The last variant adds anti-entropy: every ten seconds each node
  compares its rumours with a random peer, until all nodes have all rumours.
replications: 20
duration: "30 min"
network:
  contention: none  # as in the published model
  preset: omerta
  nodes: 2000
  loss: off
workload:
  type: gossip
  messages: 50
  interval: "10 s"
  exclude_source: false
variants:
  - name: fanout-2
    set: {workload.fanout: 2}
  - name: fanout-3
    set: {workload.fanout: 3}
  - name: fanout-4
    set: {workload.fanout: 4}
  - name: fanout-5
    set: {workload.fanout: 5}
  - name: fanout-3-repair
    set: {workload.fanout: 3, workload.repair.enabled: true, workload.repair.period: "10 s"}
expect:
  - {id: theory-2, variant: fanout-2, metric: gossip.coverage, equals: gossip.coverage_theory, tolerance: {absolute: 0.003}}
  - {id: theory-3, variant: fanout-3, metric: gossip.coverage, equals: gossip.coverage_theory, tolerance: {absolute: 0.003}}
  - {id: theory-4, variant: fanout-4, metric: gossip.coverage, equals: gossip.coverage_theory, tolerance: {absolute: 0.003}}
  - {id: theory-5, variant: fanout-5, metric: gossip.coverage, equals: gossip.coverage_theory, tolerance: {absolute: 0.003}}
  - {id: everyone, variant: fanout-3-repair, metric: gossip.complete, over: every, equals: 1, tolerance: {absolute: 0}}
report: {lead: [gossip.coverage]}
