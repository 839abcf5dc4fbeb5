# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: policy-cost
title: Cost of the moderate policy to honest providers
description: |
  A connected economy with and without an attack, and with and without the moderate controller, which adjusts the
  payment, transfer and isolation parameters. It responds to inequality that honest members do not cause, at their
  expense: in every pair, providers earn less with it.
replications: 10
economy:
  type: society
  script: sybil-explosion
  days: 1095
  policy: none
  rules: connected
  money: {mint_factor: 0.01, opening_stock: 100}
variants:
  - {name: attacked, set: {}}
  - {name: attacked-policy, set: {economy.policy: moderate}}
  - {name: peace, set: {economy.script: baseline}}
  - {name: peace-policy, set: {economy.script: baseline, economy.policy: moderate}}
  - {name: ample, set: {economy.levers: {payment_k: 1, transfer_k: 0.001}, economy.money: {mint_factor: 0.002, opening_stock: 1000}}}
  - {name: ample-policy, set: {economy.policy: moderate, economy.levers: {payment_k: 1, transfer_k: 0.001}, economy.money: {mint_factor: 0.002, opening_stock: 1000}}}
