# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: agent-provider
title: A language model rents out a VM
description: |
  The owner of node_1 asks a language model what to do with the VM that it rents out: to hand it over when it accepts
  a lock, and to let the consumer end the session. Everybody else follows the ordinary rules.

  The cassette is synthetic: no model wrote its answers.
replications: 2
duration: 30 min
network: {preset: omerta, nodes: 10, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  sessions: 2
  interval: 5 min
  arrivals: periodic
  roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
agents:
  members:
    - name: seller
      nodes: [node_1]
      decides:
        type: llm
        model: claude-haiku-5-5
        goal: Earn money by renting out your machine, and keep your word.
        budget: {calls: 40}
      turns: {count: 0}
      fallback: wait
  conversations: {cassette: provider.cassette.jsonl}
expect:
  - {id: sessions-are-paid, metric: sessions.paid, over: every, at_least: 2}
  - {id: it-hands-over-its-machine, metric: agents.commands, over: every, at_least: 2}
  - {id: decisions-are-legal, metric: agents.invalid, over: every, at_most: 0}
