# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a01-double-lock-apart
title: Double spending before disjoint cabals
replications: 100
duration: 130 s
attack:
  id: A1-apart
  retired: >-
    In protocol v2, a second lock buys no second service before it is known; see attacks S7 and S10.
  attacker: one consumer with two providers
  idea: |
    A consumer with 100 credits forks its chain and requests a lock of 80 on each fork. The providers belong to disjoint
    communities, so no witness sees both locks, and both succeed.
  defence: |
    Nothing stops the second lock. The results of both locks spread by gossip, and two results that exceed a balance are
    a proof, which every peer verifies for itself and forwards with priority.
  happened:
    - {id: both-are-served, metric: sessions.served, over: every, at_least: 2}
  resisted:
    - {id: everybody-knows-within-two-minutes, metric: proofs.missing, over: every, at_most: 0}
  controls:
    - {variant: without-gossip, without: proof-gossip}
  measures: {detection: proofs.detection, spread: proofs.spread}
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
    - {at: 5 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 5 s, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty:
    - {nodes: [node_0], behaviour: forking-consumer}
variants:
  - name: gossip
  - name: without-gossip
    set: {workload.knowledge: own}
