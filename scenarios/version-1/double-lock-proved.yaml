# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: double-lock-proved
title: Gossip spreads the proof of a double spend
description: |
  A consumer with 100 credits skips its balance check and asks two providers at once for locks of 80. The cabals overlap
  little, so both locks may succeed. Sixty full nodes learn about each other only by gossip; a node that receives both
  results has a proof, and forwards it. The scenario measures the time until the first node and all nodes have it:
  without faults, with message loss, across a partition, and when a quarter of the peers forward nothing.

  The control has no gossip. Its expectation of no proof is violated in about two seeds of three, in which one or two
  nodes obtain a proof themselves that spreads no further.
replications: 5
duration: 15 min
network:
  preset: omerta
  nodes: 60
  overlay: {type: random-regular, degree: 6}
workload:
  type: sessions
  knowledge: gossip
  balance: 100 cr
  roles: {consumers: [node_0], providers: [node_1, node_2], witnesses: {count: 30}}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 2 min, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty:
    - {nodes: [node_0], behaviour: reckless-consumer}
variants:
  - name: gossip
  - name: lossy
    set:
      faults: [{type: loss, at: 130 s, duration: 10 min, nodes: all, probability: 0.25}]
  - name: partition
    set:
      faults: [{type: partition, at: 130 s, duration: 3 min, groups: [{count: 30}, others]}]
  - name: taciturn
    set:
      workload.faulty:
        - {nodes: [node_0], behaviour: reckless-consumer}
        - {nodes: {fraction: 0.25}, behaviour: taciturn-peer}
  - name: without-gossip
    set:
      workload.knowledge: own
expect:
  - {id: everybody-knows, variant: gossip, metric: proofs.informed, at_least: 0.99}
  - {id: both-locks-are-made, variant: without-gossip, metric: sessions.served, over: any, at_least: 2}
  - {id: nobody-knows, variant: without-gossip, metric: proofs.culprits, over: every, at_most: 0}
