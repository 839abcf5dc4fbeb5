schema_version: 1
name: ring
description: ""
seed: 1
replications: 2
confidence: 0.95
duration: 5 s
warm_up: 0 s
kernel:
  queue: wheel
network:
  preset: omerta
  nodes: 8
  contention: none
  loss: "on"
  overlay:
    type: complete
  links: []
workload:
  type: ping
  interval: 1 s
  size: 100 B
  targets: anyone
  arrivals: poisson
faults: []
expect: []
figures: []
variants: []
report:
  notes: []
  lead: []
  charts: []
