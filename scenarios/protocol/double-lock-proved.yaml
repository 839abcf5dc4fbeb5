# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: double-lock-proved
title: Gossip spreads the proof of a double spend
description: |
  A consumer locks its money for a provider, and at the same time sends all other nodes a conflicting lock for a Sybil
  identity. A node that receives both has a proof, and sends it to all neighbours at once. The scenario measures the
  time until every node has it: without faults, with message loss, across a partition, and when a quarter of the peers
  forward nothing. In the control, the attacker does not publish the second lock.
replications: 5
duration: 15 min
network: {preset: omerta, nodes: 40, loss: off, overlay: {type: random-regular, degree: 6}}
workload:
  type: sessions
  balance: 100 cr
  session_duration: 5 min
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 80 cr}]
  faulty: [{nodes: [node_0], behaviour: twice-locking-consumer}]
variants:
  - {name: gossip}
  - name: lossy
    set:
      faults: [{type: loss, at: 100 s, duration: 10 min, nodes: all, probability: 0.25}]
  - name: partition
    set:
      # Consumer and provider must be on the same side, or there is no first lock.
      faults:
        - type: partition
          at: 110 s
          duration: 3 min
          groups:
            - [node_0, node_1, node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9,
               node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19]
            - others
  - name: taciturn
    set:
      workload.faulty:
        - {nodes: [node_0], behaviour: twice-locking-consumer}
        - {nodes: {fraction: 0.25}, behaviour: taciturn-peer}
  - name: nobody-is-told
    set: {workload.faulty: [{nodes: [node_0], behaviour: taciturn-peer}]}
expect:
  - {id: everybody-knows, variant: gossip, metric: proofs.informed, at_least: 0.99}
  - {id: also-when-messages-are-lost, variant: lossy, metric: proofs.informed, at_least: 0.99}
  - {id: also-after-a-partition, variant: partition, metric: proofs.informed, at_least: 0.99}
  - {id: nobody-knows, variant: nobody-is-told, metric: proofs.culprits, over: every, at_most: 0}
