# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: random-swarm
title: Swarm testing with random faults and Byzantine nodes
description: |
  Complete sessions among seven nodes. Two are Byzantine: they sign conflicting locks and closings, unfunded locks, and
  in others' names. Each replication draws and prints its faults: lost, duplicated, reordered or corrupted messages, a
  partition, crashes with recovery from the journal, and clock skew. No node may lose more than its trust limits for the
  Byzantine nodes plus its allowance, no firm payment may be lost, every session must end in time, and the ledgers
  must converge. Run it with many replications.
replications: 30
duration: 8 h
network: {preset: omerta, nodes: 7, loss: off, overlay: {type: random-regular, degree: 4}}
workload:
  type: sessions
  balance: 50 cr
  hourly_rate: 10 cr
  session_duration: 20 min
  metered: {lock_duration: 30 min, required_properties: [books-converge]}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_2, amount: 20 cr}
    - {at: 2 min, consumer: node_0, provider: node_3, amount: 20 cr}
    - {at: 3 min, consumer: node_4, provider: node_0, amount: 10 cr}
    - {at: 5 min, consumer: node_5, provider: node_6, amount: 10 cr}
    - {at: 30 min, consumer: node_1, provider: node_4, amount: 40 cr}
    - {at: 61 min, consumer: node_1, provider: node_5, amount: 40 cr}
    - {at: 64 min, consumer: node_6, provider: node_3, amount: 10 cr}
  faulty: [{nodes: [node_0, node_1], behaviour: chain-writing-peer}]
faults:
  - {type: loss, at: 0 s, duration: 4 h, nodes: all, probability: 0.03, burst: {enter: 0.05, leave: 0.3, probability: 0.3}}
  - {type: duplicate, at: 0 s, duration: 4 h, nodes: all, probability: 0.1}
  - {type: reorder, at: 5 s, duration: 4 h, nodes: all, probability: 0.2, max_delay: 2 s}
  - {type: corrupt, at: 0 s, duration: 4 h, nodes: all, probability: 0.005}
  - {type: partition, at: 31 min, duration: 20 min, groups: [{count: 3}, others], in_flight: drop}
  - {type: crash, at: 10 min, duration: 1 min, nodes: {count: 2}}
  - {type: crash, at: 62 min, duration: 4 min, nodes: {count: 2}, in_flight: drop}
  - {type: clock, at: 0 s, duration: 4 h, nodes: {count: 2}, offset: 25 s}
swarm:
  omit: [faults]
  vary:
    - key: workload.metered
      values:
        - "{lock_duration: 30 min, required_properties: [books-converge]}"
        - "{lock_duration: 30 min, required_properties: [books-converge], dealt: 5 cr}"
    - {key: workload.ledger, values: ["{}", "{admitted: [node_1]}", "{admitted: [node_0, node_1]}"]}
    - {key: workload.session_duration, values: [20 min, 5 min]}
    - {key: "workload.faulty[0].behaviour", values: [chain-writing-peer, chain-writing-peer, twice-locking-consumer, forking-consumer]}
expect:
  - {id: some-are-served, metric: sessions.served, at_least: 1}
  - {id: money-is-spent-twice, metric: books.contested_slots, over: any, at_least: 1}
  - {id: nodes-crash, metric: sessions.crashes, over: any, at_least: 1}
