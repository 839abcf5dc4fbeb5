# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: double-lock
title: One consumer locks the same funds twice at once
description: |
  A consumer with 100 credits keeps two sets of books, and locks 80 for each of two providers with both. Where the providers do not know
  it, they wait two minutes, hear of the other lock, and nobody serves. Where they have dealt with it for 20 credits before, they begin
  at once, stop when they hear of the other lock, and lose the few seconds that they have served. In about one seed of fifty an offer
  comes so late that the consumer has heard of its own first lock, and makes no second: then one provider serves, there is nothing to
  prove, and the expectations that count on two locks are violated.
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
