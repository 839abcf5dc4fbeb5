# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a02-partition
title: The same funds locked on both sides of a partition
replications: 100
duration: 3 min
attack:
  id: A2
  retired: >-
    For protocol v2, see attack S17.
  attacker: one consumer that reaches both sides of a partition
  idea: |
    Two communities are partitioned for a minute. A consumer with 100 credits reaches both, forks its chain, and
    requests two locks of 80 on each side.
  defence: |
    One lock succeeds on each side, but never a second, because that side's witnesses keep their reservations. The gain
    is bounded by the number of sides, whatever their size. Within two minutes of healing, every node holds the proof.
  happened:
    - {id: four-are-asked-for, metric: sessions.faulty.locks, over: every, at_least: 4}
  resisted:
    - {id: one-lock-in-each-part, metric: sessions.served, over: every, at_most: 2}
    - {id: everybody-knows-two-minutes-after, metric: proofs.missing, over: every, at_most: 0}
  controls:
    - {variant: without-gossip, without: proof-gossip}
    - {variant: without-funds-check, without: funds-check}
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
    - {at: 25 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 25 s, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty:
    - nodes: [node_0]
      behaviour: forking-consumer
      changes:
        - {transaction: "00", replace: free_funds < amount, with: free_funds < 0}
faults:
  - type: partition
    at: 1 s
    duration: 59 s
    groups:
      - [node_1, node_3, node_4, node_5, node_6, node_7, node_8]
      - [node_2, node_9, node_10, node_11, node_12, node_13, node_14]
variants:
  - name: halves
  - name: small-part
    set:
      faults:
        - type: partition
          at: 1 s
          duration: 59 s
          groups:
            - [node_2, node_9]
            - [node_1, node_3, node_4, node_5, node_6, node_7, node_8, node_10, node_11, node_12, node_13, node_14]
  - name: without-gossip
    set: {workload.knowledge: own}
  - name: without-funds-check
    set:
      workload.changes:
        - transaction: "00"
          replace: |
            auto when observed_balance - reserved >= amount
              and (READ(consumer, "balance") == null or READ(consumer, "balance") >= amount)
          with: auto when amount > 0
