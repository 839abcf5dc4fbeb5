# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: agent-provider
title: A language model rents out a VM
description: |
  The owner of node_1 asks a language model whether, and when, to hand over its VM once its node has accepted a
  lock. Everybody else follows the ordinary rules. The goal spells the answer out, since very small models otherwise wait.

  The cassette holds real answers of SmolLM2-135M-Instruct (Hugging Face, Apache 2.0; Q8_0) on llama.cpp's server. To ask
  the model that you serve on port 8080, add "--set agents.conversations.mode=live".
replications: 1
duration: 30 min
network: {preset: omerta, nodes: 4, loss: off, contention: queues, overlay: {type: complete}}
workload:
  type: sessions
  sessions: 1
  session_duration: 10 min
  roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
agents:
  members:
    - name: seller
      nodes: [node_1]
      decides:
        type: llm
        api: openai
        base_url: http://127.0.0.1:8080/v1
        model: SmolLM2-135M-Instruct
        structured_output: true
        temperature: 0
        longest_answer: 150
        timeout: 1 h
        goal: >-
          Hand over your VM at once.
          Answer {"choice": {"action": "ready", "session": "s1", "endpoint": "198.51.100.1:51820", "after_minutes": "0"}}
        budget: {calls: 40}
      may: {actions: [ready]}
      turns: {count: 0}
      fallback: wait
  conversations: {cassette: provider.cassette.jsonl}
expect:
  - {id: a-rental-is-completed, metric: sessions.completed, over: every, at_least: 1}
  - {id: it-is-paid, metric: money.paid, over: every, at_least: 0.1}
  - {id: it-hands-over-its-machine, metric: agents.commands, over: every, at_least: 1}
  - {id: decisions-are-legal, metric: agents.invalid, over: every, at_most: 0}
