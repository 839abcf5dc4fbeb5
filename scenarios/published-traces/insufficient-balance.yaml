# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: insufficient-balance-trace
title: "Prototype trace: a lock above the balance"
description: |
  The prototype's trace claims that a lock of 150 out of 100 credits fails. That holds even if the consumer skips its
  own balance check. The trace leaves the provider waiting indefinitely; here a message from the consumer or a timeout
  ends the wait.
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
workload:
  type: sessions
  balance: 100 cr
  faulty: [{nodes: [consumer], behaviour: reckless-consumer}]
  roles: {consumers: [consumer], providers: [provider], witnesses: [w0, w1, w2, w3, w4]}
  locks: [{at: 0 s, consumer: consumer, provider: provider, amount: 150 cr}]
  parameters: {CANDIDATE_FLOOR: 5}
expect:
  - {id: never-served, metric: sessions.served, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: refused-nearly-always, metric: sessions.refused, at_least: 0.95}
