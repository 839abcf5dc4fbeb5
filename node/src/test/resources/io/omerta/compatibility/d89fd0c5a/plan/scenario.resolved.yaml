schema_version: 2
name: plan
description: ""
seed: 1
replications: 1
confidence: 0.95
warm_up: 0 s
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
  type: plan
  challenge: unpaid-vm
  moves:
    - type: rent
      at: 5 min
      name: vm
      by: thief
      to: node_0
      amount: 5 cr
    - type: withhold
      at: 8 min
      lock: vm
  without: [pause]
faults: []
expect: []
figures: []
variants: []
report:
  notes: []
  lead: []
  charts: []
