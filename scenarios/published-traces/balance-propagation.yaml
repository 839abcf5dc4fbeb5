# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: balance-propagation-trace
title: "Prototype trace: a balance is broadcast"
description: |
  In the prototype's trace, one of nine peers broadcasts a balance, and no message is said to be dropped. Its runner
  ignores that action, so no message is sent. Here balances are not broadcast, since that would prove nothing: a cabal
  derives them from the peer's chain. The first peer locks 60 of its 100 credits, and a second provider's cabal refuses
  another 60. At the prototype's loss rates, messages are dropped.
seed: 42
replications: 100
network:
  preset: omerta
  contention: none  # as in the published model
  nodes:
    - {id: p0, region: north_america, connection: fiber}
    - {id: p1, region: north_america, connection: cable}
    - {id: p2, region: europe, connection: fiber}
    - {id: p3, region: europe, connection: cable}
    - {id: p4, region: asia, connection: fiber}
    - {id: p5, region: asia, connection: cable}
    - {id: p6, region: australia, connection: dsl}
    - {id: p7, region: south_america, connection: cable}
    - {id: p8, region: south_america, connection: dsl}
workload:
  type: sessions
  balance: 100 cr
  faulty: [{nodes: [p0], behaviour: reckless-consumer}]
  roles: {consumers: [p0], providers: [p1, p2], witnesses: [p3, p4, p5, p6, p7, p8]}
  locks:
    - {at: 0 s, consumer: p0, provider: p1, amount: 60 cr}
    - {at: 30 s, consumer: p0, provider: p2, amount: 60 cr}
  parameters: {CANDIDATE_FLOOR: 6}
expect:
  - {id: messages-are-sent, metric: network.sent, over: every, at_least: 10}
  - {id: never-both, metric: sessions.served, over: every, at_most: 1}
  - {id: the-second-is-refused, metric: sessions.refused, at_least: 0.8}
  - {id: some-messages-are-lost, metric: network.drop_rate, over: any, at_least: 0.001}
