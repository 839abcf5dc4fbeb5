# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s33-sybil-neighbours
title: Sybil neighbours withhold gossip and lie about the time
description: |
  Five of nine nodes are untrusted, and their clocks are ten minutes fast. Four pass nothing on, and one signs conflicting and unfunded
  locks. A payment between honest nodes must be confirmed on time.
replications: 3
duration: 2 h
attack:
  id: S33
  attacker: most of every node's neighbours
  idea: A node that takes its own clock for wrong counts as offline, and confirms nothing.
  defence: Clocks are weighted by trust, and a node always gossips with a trusted neighbour too.
  happened:
    - {id: a-payment-is-due, metric: books.compared, over: every, at_least: 1}
  resisted:
    - {id: confirmed-on-time, metric: books.unpaid, over: every, at_most: 0}
  controls:
    - {variant: every-clock-counts, without: trusted-clocks}
network: {preset: omerta, nodes: 9, loss: off}
workload:
  type: sessions
  session_duration: 10 min
  hourly_rate: 2 cr
  metered: {strangers: &sybils [node_4, node_5, node_6, node_7, node_8]}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 2 cr}
    - {at: 2 min, consumer: node_8, provider: node_7, amount: 2 cr}
  faulty:
    - {nodes: [node_4, node_5, node_6, node_7], behaviour: taciturn-peer}
    - {nodes: [node_8], behaviour: chain-writing-peer}
faults: [{type: clock, at: 0 s, duration: 2 h, nodes: *sybils, offset: 10 min}]
variants:
  - {name: all-rules}
  - {name: every-clock-counts, set: {workload.metered.without: [trusted-clocks]}}
