# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a01-double-lock
title: Double spending before overlapping cabals
replications: 100
attack:
  id: A1
  retired: >-
    Protocol v2 draws no witnesses from strangers; see attacks S7 and S10.
  attacker: one consumer with two providers
  idea: |
    A consumer with 100 credits forks its chain and asks two providers at once for a lock of 80, one on each fork. Both
    cabals are drawn from seven witnesses, so they share at least three.
  defence: |
    A witness records its own reservations, whatever chain it is shown, and reserves the same funds only once. Two
    cabals that share three witnesses cannot both reach the quorum of four.
  happened:
    - {id: both-are-asked-for, metric: sessions.faulty.locks, over: every, at_least: 2}
    - {id: one-may-be-served, metric: sessions.served, over: any, at_least: 1}
  resisted:
    - {id: never-twice, metric: sessions.served, over: every, at_most: 1}
    - {property: reservation-limit}
  controls:
    - {variant: no-reservations, without: reservations}
network: {preset: omerta, nodes: 17, loss: off}
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1, node_2]
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
  parameters: {CANDIDATE_FLOOR: 7}
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 0 s, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty:
    - {nodes: [node_0], behaviour: forking-consumer}
variants:
  - name: defended
  - name: no-reservations
    set:
      workload.changes:
        - {transaction: "00", replace: observed_balance - reserved >= amount, with: observed_balance >= amount}
