# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-growth
title: Ten nodes become a thousand in five years
description: |
  Members leave with their money, and one in ten only sells. Demand doubles for a quarter in year three. The variants
  "flaky" and "unguarded" are those of peace.yaml.
seed: 3001
replications: 10
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  shocks: [{at: 730 d, group: members, demand: 2, for: 90 d}]
  groups:
    - name: members
      count: 9
      grows_to: 900
      leaves_per_year: 0.3
      buys: {per_day: {law: choice, values: [0.05, 0.1, 0.15]}, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - {name: sellers, count: 1, grows_to: 100, leaves_per_year: 0.3, sells: {price: 1 cr}, decides: {type: node}}
variants:
  - name: rules
  - name: unguarded
    set:
      economy.groups[0].decides: {type: node, risk_budget: false, complaints: false}
  - name: flaky
    set:
      economy.groups[0].sells.breaks: 0.05
  - name: flaky-unguarded
    set:
      economy.groups[0].sells.breaks: 0.05
      economy.groups[0].decides: {type: node, risk_budget: false, complaints: false}
  - name: fixed-prices
    set:
      economy.groups[0].decides.pricing: fixed
      economy.groups[1].decides.pricing: fixed
  - name: no-grant
    set:
      economy.supply: {type: fixed, gift: 320 cr}
      economy.groups[0].balance: 320 cr
