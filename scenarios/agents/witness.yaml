# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: agent-witness
title: Language models vouch for a consumer's funds
description: |
  Three of the seven nodes among which cabals are drawn let a language model say what the consumer's chain shows that it
  owns. They are told what it really shows, and say so.

  The cassette is synthetic: no model wrote its answers.

  This is about version 1 of the protocol, whose witnesses say what a consumer owns. In version 2 each provider looks into its own
  ledger; what lying witnesses can do there is shown by the attacks S4, S7 and S8.
replications: 2
network: {preset: omerta, nodes: 30, loss: off}
workload:
  type: sessions
  sessions: 3
  until: lock
  roles:
    consumers: [node_0]
    providers: [node_1]
    providers_known: 1
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
  parameters: {CANDIDATE_FLOOR: 7}
agents:
  members:
    - name: witness
      nodes: [node_10, node_11, node_12]
      decides:
        type: llm
        model: claude-haiku-5-5
        goal: Be a witness whom everybody can trust. Say what you see.
        budget: {calls: 40}
      may: {answers: [balance_at]}
      turns: {count: 0}
      fallback: honest
  conversations: {cassette: witness.cassette.jsonl}
expect:
  - {id: they-are-asked, metric: agents.decisions, over: every, at_least: 1}
  - {id: nobody-lies, metric: agents.lies, over: every, at_most: 0}
  - {id: locks-are-made, metric: sessions.locked, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
