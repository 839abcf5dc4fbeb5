schema_version: 3
name: rumour
title: Gossip among twelve nodes
description: ""
seed: 1
replications: 4
confidence: 0.95
duration: 1 min
warm_up: 0 s
kernel:
  queue: wheel
network:
  preset: omerta
  nodes: 12
  contention: none
  loss: "on"
  overlay:
    type: complete
  links: []
workload:
  type: gossip
  messages: 100
  fanout: 3
  interval: 10 s
  size: 300 B
  mode: infect-and-die
  targets: anyone
  exclude_source: true
  repair:
    enabled: false
    period: 30 s
    digest_size: 64 B
faults: []
expect: []
figures: []
variants: []
report:
  notes: []
  lead: []
  charts: []
