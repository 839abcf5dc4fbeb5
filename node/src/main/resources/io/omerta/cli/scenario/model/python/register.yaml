schema_version: 3
name: "{{name}}"
title: A replicated register
replications: 10
network: {preset: omerta, nodes: 6, loss: off}    # three servers, then three clients
workload:
  type: program
  command: [python3, model.py]
  # files: [lib/, data.csv]    # other modules and data that model.py reads
  clients: {type: register, count: 3, until: 10 s, timeout: 2 s}
