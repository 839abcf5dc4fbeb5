# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: witness-crash
title: A witness crashes in each phase of a lock
description: |
  One lock, by a cabal of all five candidates. One of them crashes at a different moment in each variant: before the
  request, while it answers, while the cabal votes, before the result is final, and when the lock is held; it restarts
  after ten minutes. A cabal tolerates one missing witness, so the lock is made, and released when it expires.
replications: 10
network:
  preset: omerta
  nodes:
    - {id: consumer, region: europe, connection: fiber}
    - {id: provider, region: europe, connection: datacenter}
    - {id: w0, region: europe, connection: fiber}
    - {id: w1, region: europe, connection: fiber}
    - {id: w2, region: north_america, connection: fiber}
    - {id: w3, region: north_america, connection: cable}
    - {id: w4, region: asia, connection: fiber}
  loss: off
workload:
  type: sessions
  until: lock
  roles: {consumers: [consumer], providers: [provider], witnesses: [w0, w1, w2, w3, w4]}
  locks: [{at: 0 s, consumer: consumer, provider: provider, amount: 10 cr}]
  parameters: {CANDIDATE_FLOOR: 5}
faults:
  - {type: crash, at: 0 s, duration: "10 min", nodes: [w0], in_flight: drop}
variants:
  - {name: before-the-request, set: {"faults[0].at": 0 s}}
  - {name: answering, set: {"faults[0].at": 100 ms}}
  - {name: voting, set: {"faults[0].at": 400 ms}}
  - {name: before-the-result, set: {"faults[0].at": 900 ms}}
  - {name: holding, set: {"faults[0].at": 60 s}}
expect:
  - {id: crashed, metric: sessions.crashes, over: every, equals: 1, tolerance: {absolute: 0}}
  - {id: locked, metric: sessions.locked, over: every, equals: 1, tolerance: {absolute: 0}}
  - {id: released, metric: sessions.released, over: every, equals: 1, tolerance: {absolute: 0}}
