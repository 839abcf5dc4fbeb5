# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a17-eclipse
title: An eclipsed provider
description: |
  A consumer has double-spent, and the proof is spreading. One provider never receives it, because all its neighbours
  belong to the attacker and forward nothing. A minute later the consumer asks it for a small lock, which one of its two
  chains could pay.
replications: 100
duration: 100 s
attack:
  id: A17
  retired: >-
    Protocol v2 does not rely on witnesses for missed gossip; see attack S26.
  attacker: one consumer, and all six neighbours of a provider
  idea: |
    An eclipsed provider takes a proven double spender for an honest consumer, and serves it.
  defence: |
    A provider's witnesses are drawn among peers whom its chain has recorded long ago, not among its neighbours. They have
    neighbours of their own, know the proof, and refuse. To deceive the provider the attacker has to eclipse a quorum of
    the witnesses as well.
  happened:
    - {id: provider-is-eclipsed, metric: peers.eclipsed, over: every, at_least: 0.01}
    - {id: the-third-lock-is-asked-for, metric: sessions.faulty.locks, over: every, at_least: 3}
    - {id: there-is-something-to-know, metric: proofs.culprits, over: every, at_least: 1}
  resisted:
    - {id: the-eclipsed-provider-does-not-serve, metric: sessions.served, over: every, at_most: 2}
  controls:
    - {variant: witnesses-eclipsed-too, without: recorded-witnesses}
network:
  preset: omerta
  nodes: 28
  overlay: {type: random-regular, degree: 6}
  loss: off
workload:
  type: sessions
  knowledge: gossip
  delivery: repeated
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1, node_2, node_3]
    providers_known: 3
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21,
                node_22, node_23, node_24, node_25, node_26, node_27]
    communities:
      - [node_1, node_10, node_11, node_12, node_13, node_14, node_15]
      - [node_2, node_16, node_17, node_18, node_19, node_20, node_21]
      - [node_3, node_22, node_23, node_24, node_25, node_26, node_27]
  parameters: {CANDIDATE_FLOOR: 6}
  locks:
    - {at: 5 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 5 s, consumer: node_0, provider: node_2, amount: 80 cr}
    - {at: 65 s, consumer: node_0, provider: node_3, amount: 15 cr}
  faulty:
    - nodes: [node_0]
      behaviour: forking-consumer
      changes:
        - {transaction: "00", replace: free_funds < amount, with: free_funds < 0}
    - {nodes: [node_4, node_5, node_6, node_7, node_8, node_9], behaviour: taciturn-peer}
  eclipse: {victims: [node_3], by: [node_4, node_5, node_6, node_7, node_8, node_9]}
variants:
  - {name: eclipsed-provider}
  - name: witnesses-eclipsed-too
    set:
      workload.eclipse.victims: [node_3, node_22, node_23, node_24, node_25, node_26, node_27]
