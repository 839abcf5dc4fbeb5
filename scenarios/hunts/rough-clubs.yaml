# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: rough-clubs
title: Small clubs with many mishaps
description: |
  Drawn clubs for finding bugs in restarts, restores, pruning and catching up, which no plan reaches. Mishaps are far more frequent
  than in network/clubs-v3.yaml, so some clubs meet a stated limit. Run the same seeds before and after a change, and compare.
replications: 20
network: {preset: omerta, nodes: 4}
workload: {type: club}
faults:
  - {type: clock, at: 2 d, duration: 1 d, nodes: [node_1], offset: -3 h}
  - {type: clock, at: 3 d, duration: 1 d, nodes: [node_2], offset: 20 min}
swarm:
  omit: [faults]
  vary:
    - {key: workload.days, values: [5, 8, 35]}
    - {key: workload.lost_disk, values: [0.15, 0.5]}
    - {key: workload.long_holiday, values: [0, 0.3]}
    - {key: workload.rentals_per_day, values: [0.7, 2]}
expect:
  # Such a loss is not guaranteed, but so rare that it more likely comes from a bug.
  - {id: restores-undo-nothing-firm, metric: not_guaranteed.restored_witnesses, over: every, at_most: 0}
  - {id: disks-are-lost, metric: club.restores, over: any, at_least: 1}
