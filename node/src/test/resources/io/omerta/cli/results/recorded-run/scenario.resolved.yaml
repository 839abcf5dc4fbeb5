schema_version: 1
name: ring
title: Pings in a ring of eight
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
  loss: "off"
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
expect:
  - id: quick
    metric: ping.delay_mean
    over: mean
    at_most: 1000
figures: []
variants: []
report:
  notes: []
