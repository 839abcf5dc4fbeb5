# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: slow-network-trace
title: "Prototype trace: a lock over satellites"
description: |
  The prototype's trace puts consumer, provider and one witness on geostationary satellites and claims that the lock is
  made. On a network without losses it is, every time. With the prototype's loss of 2 % at each satellite it is not:
  four messages between consumer and provider are sent once, and about one lock in ten is not made, or not acknowledged,
  when one of them is lost. It costs the consumer nothing but time.
seed: 42
replications: 200
network:
  preset: omerta
  contention: none  # as in the published model
  nodes:
    - {id: consumer, region: australia, connection: satellite_geo}
    - {id: provider, region: south_america, connection: satellite_geo}
    - {id: w0, region: north_america, connection: satellite_leo}
    - {id: w1, region: europe, connection: dsl}
    - {id: w2, region: asia, connection: satellite_geo}
    - {id: w3, region: australia, connection: dsl}
    - {id: w4, region: south_america, connection: 4g_lte}
workload:
  type: sessions
  balance: 100 cr
  roles: {consumers: [consumer], providers: [provider], witnesses: [w0, w1, w2, w3, w4]}
  locks: [{at: 0 s, consumer: consumer, provider: provider, amount: 10 cr}]
  parameters: {CANDIDATE_FLOOR: 5}
variants:
  - {name: without-losses, set: {network.loss: off}}
  - {name: with-losses}
expect:
  - {id: locked, variant: without-losses, metric: sessions.locked, over: every, equals: 1, tolerance: {absolute: 0}}
  - {id: mostly-locked, variant: with-losses, metric: sessions.locked, at_least: 0.85, at_most: 0.98}
