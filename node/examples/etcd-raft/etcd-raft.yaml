schema_version: 3
title: etcd's Raft library
replications: 30
duration: 3 s
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: program
  command: [./etcd-raft]    # go build
  files: []
  settings: {election_ticks: 5, store_vote: true}
sweep:
  axes:
    - {key: workload.settings.election_ticks, label: election timeout in ticks, values: [3, 5, 7, 9]}
  metrics: [program.first_leader]
