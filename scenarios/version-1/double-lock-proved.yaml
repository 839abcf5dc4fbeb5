# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: double-lock-proved
title: Gossip proves a double lock to everybody
description: |
  A consumer with 100 credits asks two providers at once for a lock of 80 credits each, without a look at its own funds. Few
  witnesses are in both cabals, so that both locks may come about. Sixty whole peers learn of each other by gossip alone:
  whoever sees both results has a proof, and passes it on. Measured is how long it takes until somebody has it and until
  everybody does, on a good network, while messages are lost, across a partition, and where a quarter of the peers pass
  nothing on. The control is peers without gossip. Its expectation that nothing is proved is violated in about two seeds of
  three: there one or two of the sixty come by a proof themselves, and it goes no further.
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
