schema_version: 3
name: "{{name}}"
title: Quorum writes
replications: 10
duration: 10 s
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: program
  command: [python3, model.py]
  # files: [lib/, data.csv]    # other modules and data that model.py reads
  settings: {quorum: 4}
sweep:
  axes:
    - {key: workload.settings.quorum, label: quorum, values: [1, 2, 3, 4, 5, 6]}
  metrics: [program.latency.p50, program.latency.p95]
