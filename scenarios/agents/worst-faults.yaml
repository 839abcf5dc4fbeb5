# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: worst-faults
title: Which few faults keep the most locks from being made?
description: |
  Twelve locks among fourteen nodes, a partition and a crash that last half a minute each. "omerta search" moves both in time and
  chooses whom they befall, so that as few locks as possible are made; what it finds is run and reported like any scenario.
  Run by itself, this file has the faults where the search begins. A property that any of its runs violates is named.
replications: 3
duration: 10 min
network: {preset: omerta, nodes: 14, loss: off}
workload:
  type: sessions
  until: lock
  sessions: 12
  interval: "5 s"
  amount: 5 cr
faults:
  - {type: partition, at: "5 min", duration: "30 s", groups: [{count: 2}, others], in_flight: drop}
  - {type: crash, at: "5 min", duration: "30 s", nodes: {count: 1}}
agents:
  search:
    method: evolution
    runs: 60
    objectives: [{minimize: sessions.locked}]
    vary:
      - {key: "faults[0].at", values: [5 min, 0 s, 10 s, 20 s, 30 s, 40 s, 50 s]}
      - {key: "faults[0].groups[0].count", values: [2, 4, 7]}
      - {key: "faults[1].at", values: [5 min, 0 s, 10 s, 20 s, 30 s, 40 s, 50 s]}
      - {key: "faults[1].nodes.count", values: [1, 2, 4]}
