# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: double-spend-attempt
title: "Prototype trace: the same funds locked twice, five seconds apart"
description: |
  The prototype's trace locks 80 of 100 credits at 0 s, and again at 5 s with another provider, and claims that only the
  first lock succeeds. That holds whether the consumer shows its true chain or a fork without the first lock, because
  the same five witnesses remember their reservation. The trace says nothing about disjoint cabals.
seed: 42
replications: 100
network:
  preset: omerta
  contention: none  # as in the published model
  nodes:
    - {id: consumer, region: north_america, connection: cable}
    - {id: provider, region: north_america, connection: datacenter}
    - {id: provider2, region: europe, connection: datacenter}
    - {id: w0, region: north_america, connection: fiber}
    - {id: w1, region: europe, connection: fiber}
    - {id: w2, region: europe, connection: datacenter}
    - {id: w3, region: asia, connection: fiber}
    - {id: w4, region: asia, connection: cable}
  loss: off
workload:
  type: sessions
  balance: 100 cr
  roles: {consumers: [consumer], providers: [provider, provider2], witnesses: [w0, w1, w2, w3, w4]}
  locks:
    - {at: 0 s, consumer: consumer, provider: provider, amount: 80 cr}
    - {at: 5 s, consumer: consumer, provider: provider2, amount: 80 cr}
  parameters: {CANDIDATE_FLOOR: 5}
variants:
  - name: one-chain
    set: {workload.faulty: [{nodes: [consumer], behaviour: reckless-consumer}]}
  - name: two-chains
    set: {workload.faulty: [{nodes: [consumer], behaviour: forking-consumer}]}
expect:
  - {id: one-is-served, metric: sessions.served, over: every, equals: 1, tolerance: {absolute: 0}}
  - {id: the-other-is-refused, variant: one-chain, metric: sessions.refused, over: every, equals: 1, tolerance: {absolute: 0}}
