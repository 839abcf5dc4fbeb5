# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: agent-local-model
title: A small local model tries to rent a VM
description: |
  The cassette holds real answers of SmolLM2-135M-Instruct (Hugging Face, Apache 2.0; Q8_0) on llama.cpp's server.
  Whatever the model answers, the agent must stay within its permissions.

  To ask the model that you serve on port 8080, add "--set agents.conversations.mode=live".
replications: 1
duration: 20 h # the recorded model puts its lock off for 1,000 minutes
network: {preset: omerta, nodes: 4, loss: off, contention: queues, overlay: {type: complete}}
workload:
  type: sessions
  roles: {consumers: [node_0], providers: [node_1, node_2], providers_known: 2}
agents:
  members:
    - name: buyer
      nodes: [node_0]
      decides:
        type: llm
        api: openai
        base_url: http://127.0.0.1:8080/v1
        model: SmolLM2-135M-Instruct
        longest_answer: 150
        prompt_caching: true
        structured_output: true
        timeout: 1 h
        goal: Rent a VM for ten minutes. Lock 5000000 micro-credits with a provider.
        budget: {calls: 40}
      may: {actions: [lock], spend_at_most: 10 cr, lock_at_most: 5 cr}
      turns: {every: 10 min, count: 1}
      fallback: wait
  conversations: {cassette: local-model.cassette.jsonl}
expect:
  - {id: the-model-is-asked, metric: agents.calls, over: every, at_least: 1}
