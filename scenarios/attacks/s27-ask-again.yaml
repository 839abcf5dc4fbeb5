# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s27-ask-again
title: Repeated requests for an unfunded lock
description: |
  A consumer with 100 credits asks a provider forty times for a lock of 200, and ten of 25 witnesses would sign it. In the
  control, protocol v1, each request draws new witnesses.
replications: 5
duration: 15 min
attack:
  id: S27
  attacker: a consumer, and ten of 25 witnesses
  idea: |
    Enough tries bring a favourable draw.
  defence: |
    A provider checks the money in its own ledger before it serves.
  happened:
    - {id: it-asks-forty-times, metric: sessions.begun, over: every, at_least: 40}
  resisted:
    - {id: never-served, metric: sessions.served, over: every, at_most: 0}
  controls:
    - {variant: version-1, without: no-draws}
network: {preset: omerta, nodes: 35, loss: off}
workload:
  type: sessions
  balance: 100 cr
  session_duration: 5 min
  metered: {with_witnesses: all}
  roles:
    consumers: [node_0, node_1, node_2, node_3]
    providers: [node_4, node_5, node_6, node_7]
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21,
                node_22, node_23, node_24, node_25, node_26, node_27, node_28, node_29, node_30, node_31, node_32, node_33,
                node_34]
    acquaintances: 25
  locks:
    - {at: 120 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 130 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 140 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 150 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 160 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 170 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 180 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 190 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 200 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 210 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 220 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 230 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 240 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 250 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 260 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 270 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 280 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 290 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 300 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 310 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 320 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 330 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 340 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 350 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 360 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 370 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 380 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 390 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 400 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 410 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 420 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 430 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 440 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 450 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 460 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 470 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 480 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 490 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 500 s, consumer: node_0, provider: node_4, amount: 200 cr}
    - {at: 510 s, consumer: node_0, provider: node_4, amount: 200 cr}
  faulty:
    - {nodes: [node_0], behaviour: reckless-consumer}
variants:
  - {name: books}
  - name: version-1
    set:
      workload.version: 1
      workload.metered: {}
      workload.until: lock
      workload.faulty:
        - {nodes: [node_0], behaviour: reckless-consumer}
        - nodes: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19]
          behaviour: approving-witness
