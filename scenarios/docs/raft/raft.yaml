schema_version: 3
title: Raft leader election
plugins: [Raft.java]
replications: 30
duration: 10 s
network: {preset: omerta, nodes: 5, loss: off}
workload: {type: raft}
sweep:
  axes:
    - {key: workload.spread, values: [30 ms, 100 ms, 300 ms, 1 s, 3 s]}
  metrics: [raft.first_leader, raft.elections]
