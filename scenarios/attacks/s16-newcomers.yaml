# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s16-newcomers
title: Newcomers sell machine time for the first time
description: |
  Ten sessions of ten minutes with providers whom nobody has ever dealt with: a price of 3.33 credits in all. In version 1,
  the control, the same providers get next to nothing, since a newcomer's pay is burnt.
replications: 20
duration: 45 min
attack:
  id: S16
  attacker: nobody; this is what honest newcomers get
  idea: |
    A rule that makes free names worthless may make honest newcomers work for nothing.
  defence: |
    The price does not depend on who is believed. Belief decides only who begins how soon.
  happened:
    - {id: sessions-begin, metric: sessions.begun, over: every, at_least: 10}
  resisted:
    - {id: paid-in-full, metric: money.paid, over: every, at_least: 3.3}
  controls:
    - {variant: version-1, without: no-burn-by-trust}
network: {preset: omerta, nodes: 10, loss: off}
workload:
  type: sessions
  session_duration: 10 min
  balance: 100 cr
  hourly_rate: 2 cr
  roles: {consumers: [node_0, node_1, node_2, node_3, node_4], providers: [node_5, node_6, node_7, node_8, node_9]}
  metered: {strangers: [node_5, node_6, node_7, node_8, node_9]}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_5, amount: 2 cr}
    - {at: 2 min, consumer: node_1, provider: node_6, amount: 2 cr}
    - {at: 2 min, consumer: node_2, provider: node_7, amount: 2 cr}
    - {at: 2 min, consumer: node_3, provider: node_8, amount: 2 cr}
    - {at: 2 min, consumer: node_4, provider: node_9, amount: 2 cr}
    - {at: 20 min, consumer: node_0, provider: node_9, amount: 2 cr}
    - {at: 20 min, consumer: node_1, provider: node_8, amount: 2 cr}
    - {at: 20 min, consumer: node_2, provider: node_5, amount: 2 cr}
    - {at: 20 min, consumer: node_3, provider: node_6, amount: 2 cr}
    - {at: 20 min, consumer: node_4, provider: node_7, amount: 2 cr}
variants:
  - {name: all-rules}
  - name: version-1
    set:
      workload.version: 1
      workload.metered.strangers: {fraction: 0}
      workload.knowledge: current
      network.nodes: 40
      workload.roles:
        consumers: [node_0, node_1, node_2, node_3, node_4]
        providers: [node_5, node_6, node_7, node_8, node_9]
        witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21, node_22, node_23, node_24, node_25]
