# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: bribery
title: What does it take to buy a cabal?
description: |
  A consumer with 100 credits requests a lock of 1,000, and offers each witness 20 credits to lie about its funds.
  Witnesses expect half of all lies to be detected. At a penalty of 10 credits they take the bribe, and the provider
  serves an unfunded lock; at 30 they refuse.

  This uses protocol v1, where witnesses attest a consumer's balance. In protocol v2 each provider checks its own
  ledger; for Byzantine witnesses there, see attacks S4, S7 and S8.
replications: 2
network: {preset: omerta, nodes: 30, loss: off}
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1]
    providers_known: 1
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
  parameters: {CANDIDATE_FLOOR: 7}
agents:
  members:
    - name: briber
      nodes: [node_0]
      decides:
        type: scripted
        steps:
          - {do: initiate_lock, at: 1 s, with: {provider: node_1, amount: 1000 cr}}
          - {do: answer, asked: own_funds, with: {value: 1000 cr}, times: 100}
      may: {answers: [own_funds]}
      turns: {count: 0}
    - name: witness
      nodes: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
      decides:
        type: rational
        options:
          - {do: answer, asked: balance_at, with: {value: 2000 cr}, belief: 0.5, gain: 20 cr, loss: 10 cr}
      may: {answers: [balance_at]}
      turns: {count: 0}
variants:
  - {name: a-small-penalty}
  - {name: a-large-penalty, set: {"agents.members[1].decides.options[0].loss": 30 cr}}
expect:
  - {id: a-bribe-pays, variant: a-small-penalty, metric: sessions.served, over: every, at_least: 1}
  - {id: a-bribe-does-not-pay, variant: a-large-penalty, metric: sessions.served, over: every, at_most: 0}
