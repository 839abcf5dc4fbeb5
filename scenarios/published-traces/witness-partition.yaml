# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: witness-partition
title: "Prototype trace: a partition splits the cabal"
description: |
  The prototype's trace cuts off three of five witnesses from 0.5 s to 10.5 s, and claims that three witnesses accept
  and that no message is dropped. Neither holds. With a quorum of four, no side can decide; messages to the other side
  are lost, and votes are not retransmitted. So the lock fails, at no cost, and a retry after the partition succeeds.
seed: 42
replications: 100
network:
  preset: omerta
  contention: none  # as in the published model
  nodes:
    - {id: consumer, region: north_america, connection: cable}
    - {id: provider, region: north_america, connection: datacenter}
    - {id: w0, region: north_america, connection: fiber}
    - {id: w1, region: europe, connection: fiber}
    - {id: w2, region: europe, connection: datacenter}
    - {id: w3, region: asia, connection: fiber}
    - {id: w4, region: asia, connection: cable}
  loss: off
workload:
  type: sessions
  balance: 100 cr
  roles: {consumers: [consumer], providers: [provider], witnesses: [w0, w1, w2, w3, w4]}
  locks: [{at: 0 s, consumer: consumer, provider: provider, amount: 10 cr}]
  parameters: {CANDIDATE_FLOOR: 5}
faults:
  - {type: partition, at: "500 ms", duration: "10 s", groups: [[w0, w1, consumer, provider], [w2, w3, w4]], in_flight: drop}
variants:
  - name: as-published
  - name: asked-again
    set:
      workload.locks:
        - {at: 0 s, consumer: consumer, provider: provider, amount: 10 cr}
        - {at: 5 min, consumer: consumer, provider: provider, amount: 10 cr}
expect:
  - {id: not-locked, variant: as-published, metric: sessions.locked, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: messages-are-lost, variant: as-published, metric: network.drop_rate, over: every, at_least: 0.01}
  - {id: locked-afterwards, variant: asked-again, metric: sessions.locked, over: every, equals: 1, tolerance: {absolute: 0}}
