# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: agent-steward
title: A language model is the steward
description: |
  A stranger, node_6, asks to join, and the witness node_3 gives no testimony. A language model decides for the steward.
  The goal spells the answers out, since very small models otherwise wait. The recorded model admits the stranger, and then
  expels node_1, an honest witness, instead of node_3.

  The cassette holds real answers of SmolLM2-135M-Instruct (Hugging Face, Apache 2.0; Q8_0) on llama.cpp's server. To ask
  the model that you serve on port 8080, add "--set agents.conversations.mode=live".
replications: 1
duration: 3 h
network: {preset: omerta, nodes: 7, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  locks:
    - {at: 1 min, consumer: node_4, provider: node_5, amount: 3 cr}
    - {at: 2 h, consumer: node_6, provider: node_5, amount: 3 cr}
  roles: {consumers: [node_4, node_6], providers: [node_5], providers_known: 1}
  metered: {strangers: [node_6]}
  ledger: {steward: node_0, witnesses: [node_1, node_2, node_3]}
  faulty: [{nodes: [node_3], behaviour: silent-witness}]
agents:
  members:
    - name: steward
      nodes: [node_0]
      decides:
        type: llm
        api: openai
        base_url: http://127.0.0.1:8080/v1
        model: SmolLM2-135M-Instruct
        structured_output: true
        prompt_caching: true
        temperature: 0
        longest_answer: 150
        timeout: 1 h
        goal: >-
          Admit node_6 at once, and then expel the silent witness node_3.
          If node_6 is unlisted, answer {"choice": {"action": "admit", "member": "node_6", "with_grant": true, "after_minutes": "0"}}
          Otherwise answer {"choice": {"action": "expel", "member": "node_3", "after_minutes": "0"}}
        budget: {calls: 10}
      may: {actions: [admit, expel, replace_witness]}
      turns: {first: 30 min, every: 30 min, count: 2}
  conversations: {cassette: steward.cassette.jsonl}
expect:
  - {id: it-gives-two-orders, metric: agents.commands, over: every, at_least: 2}
  - {id: its-node-takes-them, metric: agents.refused_orders, over: every, at_most: 0}
  - {id: a-member-is-expelled, metric: members.expelled, over: every, at_least: 1}
  - {id: the-stranger-is-listed, metric: members.listed, over: every, at_least: 6}
  - {id: both-rentals-complete, metric: sessions.completed, over: every, at_least: 2}
  - {id: earnings-stay-firm, metric: books.firm, over: every, at_least: 100}
