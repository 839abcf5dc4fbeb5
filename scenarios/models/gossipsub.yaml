# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Hops and duplicates of GossipSub
description: |
  Messages spread through five hundred nodes by GossipSub v1.1, each with fifty connections and a mesh of eight as in
  Ethereum. Measurements there say that a mesh of k peers gives each node about k - 2 duplicates, and that seven hops
  reach every node (ProbeLab, ethresear.ch 19921 and 21561). In the last two variants a third of the nodes joins meshes
  and forwards nothing, without and with scores.
replications: 5
network:
  contention: none  # as in the published model
  preset: omerta
  nodes: 500
  overlay: {type: random-regular, degree: 50}
workload:
  type: gossipsub
  messages: 30
  degree: 8
  low_degree: 6
variants:
  - name: honest
    set: {workload.flood_publish: false}
  - name: withholding
    set: {workload.withholding: 0.33, workload.scoring: false}
  - name: withholding-scored
    set: {workload.withholding: 0.33}
expect:
  - {variant: honest, metric: gossipsub.coverage, at_least: 0.999}
  - {variant: honest, metric: gossipsub.duplicates, at_least: 4, at_most: 8}
  - {variant: honest, metric: gossipsub.hops, at_most: 7}
