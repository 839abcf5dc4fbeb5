schema_version: 3
name: ring
title: Tokens on a ring
description: ""
seed: 1
replications: 2
confidence: 0.95
duration: "5 s"
warm_up: "0 s"
kernel:
  queue: wheel
network:
  preset: omerta
  nodes: 3
  contention: none
  loss: "off"
  overlay:
    type: complete
  links: []
workload:
  type: program
  command: [python3, ring.py]
  files: []
  directory: inputs/files
  settings:
    hold: 200000000
  timeout: "10 s"
  liars: []
faults:
  - type: crash
    at: "2 s"
    duration: "1 s"
    nodes: [node_1]
    lose_durable_state: false
    in_flight: deliver
expect: []
figures: []
variants: []
report:
  notes: []
  lead: []
  charts: []
