# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: double-lock
title: One consumer locks the same funds twice at once
description: |
  A consumer with 100 credits signs conflicting locks of 80 for two providers. Providers that do not know it wait two
  minutes, receive the other lock and never serve. Providers with 20 credits of earlier trades start at once, stop when
  they receive the other lock, and lose a few seconds of service.

  In about one seed in fifty, an offer arrives after the consumer has received its own first lock, so it signs no second
  one. One provider then serves, there is no proof, and the expectations that assume two locks are violated.
replications: 10
duration: 4 h
network: {preset: omerta, nodes: 10, loss: off, overlay: {type: random-regular, degree: 5}}
workload:
  type: sessions
  balance: 100 cr
  hourly_rate: 10 cr
  session_duration: 30 min
  metered: {lock_duration: 1 h}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 2 min, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty: [{nodes: [node_0], behaviour: forking-consumer}]
variants:
  - {name: stranger, set: {workload.metered.strangers: [node_0]}}
  - {name: acquaintance}
expect:
  - {id: nobody-serves-a-stranger, variant: stranger, metric: sessions.served, over: every, at_most: 0}
  - {id: both-serve-an-acquaintance, variant: acquaintance, metric: sessions.served, over: any, at_least: 2}
  - {id: for-a-moment, metric: books.unpaid, over: every, at_most: 0.4}
  - {id: it-is-proved, metric: proofs.informed, at_least: 0.99}
