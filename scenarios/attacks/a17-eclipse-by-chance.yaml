# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a17-eclipse-by-chance
title: Random eclipses when half of all identities are hostile
description: |
  An attacker controls half of fifty peers, and every peer has four random neighbours. An honest peer is eclipsed with
  probability C(25,4) / C(49,4) = 0.0597, which is checked by a two-sided test. Identities are free, so this is no
  protection; a17-eclipse.yaml shows what protects an eclipsed peer.
replications: 100
duration: 1 s
attack:
  id: A17-chance
  retired: >-
    In protocol v2, one honest neighbour is enough; see attack S26.
  attacker: 25 of fifty peers, which forward nothing
  idea: |
    An attacker with many peers eventually holds all links of some honest peer, without targeting it.
  defence: |
    Each peer has several random neighbours. Each extra one multiplies the probability of an eclipse by about the
    attacker's share of peers.
  # Do not require an eclipse here: selecting seeds by their outcome would bias the mean.
  happened:
    - {id: the-attacker-is-a-neighbour, metric: peers.exposed, over: every, at_least: 0.4}
  resisted:
    - {id: seldom-as-computed, metric: peers.eclipsed, over: interval, at_most: 0.08}
  controls:
    - {variant: two-neighbours, without: several-neighbours}
    - {variant: chosen-neighbours, without: drawn-neighbours}
network:
  preset: omerta
  nodes: 50
  overlay: {type: random-regular, degree: 4}
workload:
  type: sessions
  knowledge: gossip
  locks: [{at: 0 s, consumer: node_25, provider: node_26, amount: 1 cr}]
  faulty:
    - nodes: [node_0, node_1, node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12,
              node_13, node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21, node_22, node_23, node_24]
      behaviour: taciturn-peer
variants:
  - {name: four-neighbours}
  - {name: two-neighbours, set: {network.overlay.degree: 2}}
  # An attacker that chooses its victims' neighbours eclipses them.
  - name: chosen-neighbours
    set:
      workload.eclipse:
        victims: [node_45, node_46, node_47, node_48, node_49]
        by: [node_0, node_1, node_2, node_3]
expect:
  - id: eclipsed-as-often-as-computed
    variant: four-neighbours
    metric: peers.eclipsed
    equals: 0.059705
    tolerance: {standard_errors: 2.6}
  # 1 - C(24,4) / C(49,4)
  - id: exposed-as-often-as-computed
    variant: four-neighbours
    metric: peers.exposed
    equals: 0.949848
    tolerance: {standard_errors: 2.6}
