# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: happy-path-escrow-lock
title: "Prototype trace: happy path of an escrow lock"
description: |
  The prototype's trace claims that a consumer locks 10 of its 100 credits with five witnesses. The claim holds with the
  real state machines, verified signatures and a quorum of four (the trace's threshold is three). The minimum number of
  candidates is lowered to the trace's five witnesses.

  The prototype's network is lossy, and one lost message from the consumer or provider can fail the lock, so the claim
  occasionally fails there.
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
  roles: {consumers: [consumer], providers: [provider], witnesses: [w0, w1, w2, w3, w4]}
  locks: [{at: 0 s, consumer: consumer, provider: provider, amount: 10 cr}]
  parameters: {CANDIDATE_FLOOR: 5}
expect:
  - {id: locked-nearly-always, metric: sessions.locked, at_least: 0.95}
  - {id: served-nearly-always, metric: sessions.served, at_least: 0.95}
