# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s16-newcomers
title: Newcomers sell VM time for the first time
description: |
  Providers that nobody has traded with serve ten sessions of ten minutes, worth 3.33 credits. In the controls, consumers pay only
  trusted providers, or protocol v1 burns a newcomer's pay.
replications: 5
duration: 45 min
attack:
  id: S16
  attacker: nobody; this is what honest newcomers get
  idea: |
    A defence against Sybil identities might make honest newcomers work for nothing.
  defence: |
    Trust decides how soon a session begins, never its price.
  happened:
    - {id: sessions-begin, metric: sessions.begun, over: every, at_least: 10}
  resisted:
    - {id: paid-in-full, metric: money.paid, over: every, at_least: 3.3}
  controls:
    - {variant: pay-by-trust, without: price-independent-of-trust}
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
  - name: pay-by-trust
    set:
      workload.changes:
        - transaction: "00@2"
          replace: "and message.quote.offer.rate <= rate_max"
          with: "and message.quote.offer.rate <= (IF CONTAINS(believed_peers(peer_id), provider) THEN rate_max ELSE 0)"
