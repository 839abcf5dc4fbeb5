# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: omerta
title: An Omerta network through a partition, a night and a double spend
description: |
  30 full nodes in six regions rent VMs from each other, from Monday 00:00 to Tuesday noon. At 10:00 one member locks the same 80 credits
  for two providers. Europe is cut off from 14:00 to 18:00, and ten laptops are suspended from 19:00 to 07:00.
replications: 1
duration: 36 h
network:
  preset: omerta
  nodes: 30
  assignment: quota
  overlay: {type: random-regular, degree: 8}
faults:
  - {type: partition, at: 14 h, duration: 4 h, groups: [{region: europe}, others]}
workload:
  type: sessions
  balance: 100 cr
  hourly_rate: 6 cr
  amount: 4 cr
  sessions: 90
  arrivals: periodic
  interval: 20 min
  session_duration: 20 min
  trace: values
  # Within the partition, with one provider on each side, a double spend succeeds: see docs/guarantees.md.
  faulty: [{nodes: [node_0], behaviour: forking-consumer}]
  locks:
    - {at: 10 h, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 10 h, consumer: node_0, provider: node_2, amount: 80 cr}
  roles:
    consumers: &honest [node_1..node_29]
    providers: *honest
  metered:
    grace: 14 d  # try 0 d
    lock_duration: 1 h
    office_hours: [{nodes: {count: 10}, from: 7 h, until: 19 h}]
    with_witnesses: {count: 6}
    required_properties: [bounded-losses, books-converge]
expect:
  - {id: honest-members-are-paid, metric: books.confirmed, over: every, at_least: 100}
  - {id: ledgers-agree, metric: books.differing, over: every, at_most: 0}
  - {id: the-double-spend-is-proved, metric: proofs.culprits, over: every, at_least: 1}
  - {id: the-attacker-gains-two-minutes-at-most, metric: books.attacker_gain, over: every, at_most: 0.2}
report: {lead: [books.confirmed, books.differing, books.attacker_gain, earnings, ledger-differences]}
