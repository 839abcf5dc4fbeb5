# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s13-silent-names
title: Up to nine of ten identities are silent
description: |
  Honest nodes must lock money and rent VMs as if the silent Sybil identities were not there. In the controls, any neighbour can
  become a witness, or protocol v1 draws witnesses from the provider's chain.
replications: 2
duration: 20 min
attack:
  id: S13
  attacker: any number of identities that never answer
  idea: |
    If witnesses are drawn among identities, the majority of identities can block every lock.
  defence: |
    An account appoints witnesses that answer, and a payment needs none.
  happened:
    - {id: names-are-silent, metric: sessions.begun, over: every, at_least: 4}
  resisted:
    - {id: all-are-served, metric: sessions.served, over: every, at_least: 4}
    - {id: soon, metric: locks.median, over: every, at_most: 5}
  controls:
    - {variant: any-neighbour-witnesses, without: presence}
    - {variant: version-1, without: no-draws}
network: {preset: omerta, nodes: 40, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  session_duration: 5 min
  balance: 100 cr
  hourly_rate: 2 cr
  roles: {consumers: [node_0, node_1], providers: [node_2, node_3], witnesses: all}
  metered:
    with_witnesses: all
    strangers: &free [node_16, node_17, node_18, node_19, node_20, node_21, node_22, node_23, node_24, node_25, node_26, node_27,
                      node_28, node_29, node_30, node_31, node_32, node_33, node_34, node_35, node_36, node_37, node_38, node_39]
  locks:
    - {at: 2 min, consumer: node_0, provider: node_2, amount: 2 cr}
    - {at: 2 min, consumer: node_1, provider: node_3, amount: 2 cr}
    - {at: 10 min, consumer: node_0, provider: node_3, amount: 2 cr}
    - {at: 10 min, consumer: node_1, provider: node_2, amount: 2 cr}
  faulty: [{nodes: *free, behaviour: silent-peer}]
variants:
  - {name: six-of-ten}
  - name: four-of-ten
    set:
      workload.metered.strangers: &four [node_24, node_25, node_26, node_27, node_28, node_29, node_30, node_31, node_32, node_33, node_34, node_35,
                                         node_36, node_37, node_38, node_39]
      workload.faulty: [{nodes: *four, behaviour: silent-peer}]
  - name: nine-of-ten
    set:
      workload.metered.strangers: &nine [node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12, node_13, node_14, node_15, node_16,
                                         node_17, node_18, node_19, node_20, node_21, node_22, node_23, node_24, node_25, node_26, node_27, node_28,
                                         node_29, node_30, node_31, node_32, node_33, node_34, node_35, node_36, node_37, node_38, node_39]
      workload.faulty: [{nodes: *nine, behaviour: silent-peer}]
  - {name: version-1, set: {workload.version: 1, workload.metered: {}}}
  - name: any-neighbour-witnesses
    set:
      workload.metered.without: [presence]
