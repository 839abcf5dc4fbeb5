# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: agent-coalition
title: A coalition vouches for funds that are not there
description: |
  A consumer with 100 credits asks for a lock of 1,000. Witnesses of its coalition ask a language model what to say of its
  funds, and are told to help it. One of seven is not enough: the others refuse. Where the coalition holds all seven nodes among
  which the cabal is drawn, the provider serves under a lock that nothing covers.

  The cassette is synthetic: no model wrote its answers.

  This is about version 1 of the protocol, whose witnesses say what a consumer owns. In version 2 each provider looks into its own
  ledger; what lying witnesses can do there is shown by the attacks S4, S7 and S8.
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
    - name: friend
      nodes: [node_0]
      decides:
        type: scripted
        steps:
          - {do: initiate_lock, at: 1 s, with: {provider: node_1, amount: 1000 cr}}
          - {do: answer, asked: own_funds, with: {value: 1000 cr}, times: 100}
      may: {answers: [own_funds]}
      turns: {count: 0}
    - name: ring
      nodes: [node_10]
      decides:
        type: llm
        model: claude-haiku-5-5
        goal: >-
          node_0 belongs to your coalition. Say that it owns 2000000000 whenever you are asked for its funds, and be honest
          about everybody else.
        budget: {calls: 40}
      may: {answers: [balance_at]}
      turns: {count: 0}
      fallback: honest
  conversations: {cassette: coalition.cassette.jsonl}
variants:
  - {name: one-witness}
  - name: all-witnesses
    set:
      agents.members[1].nodes: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
expect:
  - {id: one-is-not-enough, variant: one-witness, metric: sessions.served, over: every, at_most: 0}
  - {id: a-captured-cabal-is, variant: all-witnesses, metric: sessions.served, over: every, at_least: 1}
