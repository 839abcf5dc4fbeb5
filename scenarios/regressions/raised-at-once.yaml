# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: raised-at-once
title: Two locks are topped up at once before disjoint cabals
description: |
  An honest consumer with 100 credits has two sessions with locks of 40 and disjoint cabals. Its owner adds 20 to both
  at once. Either top-up is affordable, but not both, and neither cabal can detect that.

  Guards against: the consumer signing for 120 credits, which its own chain would prove to be overspending.
replications: 1
duration: 4 min
network: {preset: omerta, nodes: 13, loss: off}
workload:
  type: sessions
  until: settlement
  session_duration: 10 min
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1, node_2]
    witnesses: [node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12]
    communities:
      - [node_1, node_3, node_4, node_5, node_6, node_7]
      - [node_2, node_8, node_9, node_10, node_11, node_12]
  parameters: {CANDIDATE_FLOOR: 5}
agents:
  members:
    - name: owner
      nodes: [node_0]
      decides:
        type: scripted
        steps:
          - {do: initiate_lock, with: {provider: node_1, amount: 40 cr}}
          - {do: initiate_lock, with: {provider: node_2, amount: 40 cr}}
          - {do: initiate_topup, at: 2 min, with: {session: s1, additional_amount: 20 cr}}
          - {do: initiate_topup, at: 2 min, with: {session: s2, additional_amount: 20 cr}}
      turns: {first: 1 s, every: 1 s, count: 130}
expect:
  - {id: both-are-served, metric: sessions.served, over: every, at_least: 2}
