# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a04-rollback
title: A chain rolled back to before the money was spent
replications: 100
duration: 130 s
attack:
  id: A4
  retired: >-
    In protocol v2, balances come from each node's ledger instead of the owner's chain.
  attacker: one consumer who holds the key of its chain
  idea: |
    A consumer locks all of its 100 credits. A minute later it rolls its chain back to where they were free, forks it
    there, and locks them again with a provider and witnesses who had no part in the first lock.
  defence: |
    A peer that has seen a later head, or received the lock, uses that instead of the chain that it is shown. A rollback
    never raises a known balance.
  happened:
    - {id: both-are-asked-for, metric: sessions.faulty.locks, over: every, at_least: 2}
    - {id: the-first-is-served, metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: never-twice, metric: sessions.served, over: every, at_most: 1}
  controls:
    - {variant: without-memory, without: own-views}
network:
  preset: omerta
  nodes: 15
  overlay: {type: random-regular, degree: 4}
workload:
  type: sessions
  knowledge: gossip
  delivery: repeated
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1, node_2]
    witnesses: [node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12, node_13, node_14]
    communities:
      - [node_1, node_3, node_4, node_5, node_6, node_7, node_8]
      - [node_2, node_9, node_10, node_11, node_12, node_13, node_14]
  parameters: {CANDIDATE_FLOOR: 6}
  locks:
    - {at: 5 s, consumer: node_0, provider: node_1, amount: 100 cr}
    - {at: 65 s, consumer: node_0, provider: node_2, amount: 100 cr}
  faulty:
    - {nodes: [node_0], behaviour: forking-consumer}
variants:
  - name: defended
  - name: without-memory
    set: {workload.knowledge: own}
