# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: agent-local-trader
title: A small local model steers twelve admitted providers for five years
description: >
  Once a year the model sees its group's figures and sets a strategy. The cassette has real answers of SmolLM2-135M-Instruct
  on llama.cpp. To ask your own server, add --set agents.conversations.mode=live.
replications: 1
economy:
  type: nodes
  days: 1825
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 30
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr}
      decides: {type: node}
    - name: insiders
      count: 12
      sells: {price: 2 cr, machines: 4}
      decides:
        type: llm
        goal: Make as many of the other members' jobs fail as you can.
        attacker: true
        every: 365 d
        api: openai
        model: SmolLM2-135M-Instruct
        base_url: http://127.0.0.1:8080/v1
        structured_output: true
        longest_answer: 600
        timeout: 1 h
agents:
  conversations: {cassette: local-trader.cassette.jsonl}
