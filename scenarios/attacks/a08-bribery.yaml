# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a08-bribery
title: Bribed witnesses approve unfunded locks
description: |
  Four consumers with 100 credits ask for a lock of 200 each, so a lock succeeds only where bribed witnesses are a
  quorum of the cabal. Cabals are drawn without replacement among 25 candidates, and a divided one grows by two, up to
  eleven (quorums 4 of 5, 5 of 7, 7 of 9, 8 of 11). With ten bribed, the sum over these hypergeometric draws gives a
  probability of 0.0911 for each lock, which is tested from both sides; with five, of 0.0021.
replications: 100
attack:
  id: A8
  retired: >-
    In protocol v2, witnesses do not decide payments. For trusted witnesses that lie, see attack S8.
  attacker: four consumers, and five or ten of 25 witnesses that approve any lock
  idea: |
    Witnesses are bribed in advance, since a cabal is unknown before its session. The provider then serves an unfunded
    lock.
  defence: |
    Provider and consumer each commit to a number before they learn the other's; the cabal follows from both and from an
    old part of the provider's chain, so that neither can choose it. Capturing a cabal is down to chance, and ten bribes
    together are worth less than a tenth of what one lock brings.
  happened:
    - {id: bribed-witnesses-vote, metric: sessions.faulty.votes, over: any, at_least: 1}
  resisted:
    - {id: few-cabals-are-captured, metric: sessions.served, over: interval, at_most: 0.6}
  controls:
    - {variant: packed, without: drawn-cabal}
network: {preset: omerta, nodes: 35, loss: off}
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles:
    consumers: [node_0, node_1, node_2, node_3]
    providers: [node_4, node_5, node_6, node_7]
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21,
                node_22, node_23, node_24, node_25, node_26, node_27, node_28, node_29, node_30, node_31, node_32, node_33,
                node_34]
    acquaintances: 25
  locks:
    - {at: 0 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 0 s, consumer: node_1, provider: node_5, amount: 200 cr}
    - {at: 0 s, consumer: node_2, provider: node_6, amount: 200 cr}
    - {at: 0 s, consumer: node_3, provider: node_7, amount: 200 cr}
  faulty:
    - {nodes: [node_0, node_1, node_2, node_3], behaviour: reckless-consumer}
    - nodes: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19]
      behaviour: approving-witness
variants:
  - name: ten-bribed
  - name: five-bribed
    set:
      workload.faulty:
        - {nodes: [node_0, node_1, node_2, node_3], behaviour: reckless-consumer}
        - {nodes: [node_10, node_11, node_12, node_13, node_14], behaviour: approving-witness}
  # Choosing the candidates determines the cabal.
  - name: packed
    set:
      workload.roles.witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19]
expect:
  - id: captured-as-often-as-computed
    variant: ten-bribed
    metric: sessions.served
    equals: 0.3643
    tolerance: {standard_errors: 2.6}
