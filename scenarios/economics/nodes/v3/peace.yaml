# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-peace
title: Two hundred honest nodes
description: |
  Newcomers replace leavers. "Flaky" providers break off 5 % of their sessions by accident. "Unguarded" consumers have
  neither a budget for risk nor complaints.
seed: 3001
replications: 10
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  groups:
    - name: members
      count: 200
      grows_to: 200
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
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
  - name: fitted
    set:
      economy.groups[0].buys.hours: {law: quantiles, shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1],
          values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]}
      economy.groups[0].buys.machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]}
