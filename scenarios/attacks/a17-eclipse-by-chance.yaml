# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a17-eclipse-by-chance
title: Half of all names, and an eclipse by chance
description: |
  Half of fifty peers are an attacker's. Every peer has four neighbours, drawn among all. That all four of an honest peer
  are the attacker's has the probability C(25,4) / C(49,4) = 0.0597, which is tested from both sides. Names are free, so that
  this is a figure and no protection: what protects those who are eclipsed is shown by a17-eclipse.yaml.
replications: 100
duration: 1 s
attack:
  id: A17-chance
  retired: >-
    One honest neighbour is enough in version 2, see S26.
  attacker: 25 of fifty peers, who pass nothing on
  idea: |
    Whoever runs many peers is some day all that an honest one is connected to, and need not even choose whom.
  defence: |
    Neighbours are drawn among everybody, and there are several. Each one more makes an eclipse less probable by about the
    attacker's share of all peers.
  # Not that somebody is eclipsed: seeds that are chosen by their outcome have a greater mean than all.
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
  # Whoever chooses the neighbours of a few has eclipsed those.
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
