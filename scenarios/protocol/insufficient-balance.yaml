# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: insufficient-balance
title: Consumers ask for more than they have
description: |
  No account has more than 100 credits. Two of three consumers skip their own balance check and ask for more. Their
  providers' ledgers show that the money is missing, so they do not serve. The third consumer is served.
replications: 10
duration: 10 min
network: {preset: omerta, nodes: 10, loss: off, overlay: {type: random-regular, degree: 5}}
workload:
  type: sessions
  balance: 100 cr
  session_duration: 2 min
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 150 cr}
    - {at: 2 min, consumer: node_2, provider: node_3, amount: 100000001 ucr}
    - {at: 2 min, consumer: node_4, provider: node_5, amount: 99 cr}
  ledger: {admitted: [node_0, node_2]}
  faulty: [{nodes: [node_0, node_2], behaviour: reckless-consumer}]
expect:
  - {id: three-are-asked-for, metric: sessions.begun, over: every, equals: 3, tolerance: {absolute: 0}}
  - {id: one-is-served, metric: sessions.served, over: every, equals: 1, tolerance: {absolute: 0}}
