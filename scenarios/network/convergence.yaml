# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: convergence
title: A double spend across a partition, after which all ledgers agree
description: |
  15 members rent VMs from each other for a day. From 8:00 to 14:00 the network is split. An attacker, node_0, reaches both sides,
  and locks the same 80 credits for a provider on each. Only one side has enough witnesses to make payments firm.
  When the sides meet, the lock with their testimony wins in every ledger. The other provider loses the hour that it served on trust.
replications: 1
duration: 24 h
network:
  preset: omerta
  nodes: 16
  overlay: {type: complete}
faults:
  - type: partition
    at: 8 h
    duration: 6 h
    groups:
      - [node_1, node_3, node_5, node_7, node_9, node_11, node_13, node_15]
      - [node_2, node_4, node_6, node_8, node_10, node_12, node_14]
workload:
  type: sessions
  balance: 100 cr
  hourly_rate: 6 cr
  amount: 8 cr
  sessions: 60
  arrivals: periodic
  interval: 20 min
  session_duration: 1 h
  trace: values
  # It keeps two ledgers: one for the even nodes, one for the odd.
  faulty: [{nodes: [node_0], behaviour: two-headed-consumer}]
  locks:
    - {at: 10 h, consumer: node_0, provider: node_14, amount: 80 cr}
    - {at: 10 h, consumer: node_0, provider: node_15, amount: 80 cr}
  roles:
    consumers: &honest [node_1..node_15]
    providers: *honest
  ledger:
    steward: node_1
    witnesses: [node_2, node_3, node_4, node_5, node_7, node_9]  # five of the seven make a payment firm
  metered:
    required_properties: [bounded-losses, books-converge]
expect:
  - {id: honest-payments-count, metric: books.confirmed, over: every, at_least: 100}
  - {id: the-money-was-spent-twice, metric: books.contested_slots, over: every, at_least: 1}
  - {id: an-hour-is-lost, metric: books.attacker_gain, over: every, at_most: 6.1}
  - {id: ledgers-agree, metric: books.differing, over: every, at_most: 0}
report: {lead: [books.contested_slots, books.differing, books.confirmed, double-spend, ledger-differences, earnings]}
