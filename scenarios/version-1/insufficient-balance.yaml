# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: insufficient-balance
title: Consumers ask for more than they have
description: |
  No account has more than 100 credits. Two of three consumers skip their own balance check and ask for more. Every
  witness detects this from the consumer's chain, and the cabal refuses at once. The third lock shows that cabals accept
  a valid request.
replications: 20
network:
  preset: omerta
  nodes: 30
  loss: off
workload:
  type: sessions
  until: lock
  balance: 100 cr
  faulty: [{nodes: [node_0, node_2], behaviour: reckless-consumer}]
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 150 cr}
    - {at: 5 s, consumer: node_2, provider: node_3, amount: 100000001 ucr}
    - {at: 10 s, consumer: node_4, provider: node_5, amount: 100 cr}
expect:
  - {id: refused, metric: sessions.refused, over: every, equals: 2, tolerance: {absolute: 0}}
  - {id: locked, metric: sessions.locked, over: every, equals: 1, tolerance: {absolute: 0}}
