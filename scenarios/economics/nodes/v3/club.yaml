# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-club
title: A club of five
description: |
  A member that leaves is replaced. The variants "flaky" and "unguarded" are those of peace.yaml.
seed: 3001
replications: 100
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  groups:
    - name: members
      count: 5
      grows_to: 5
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
  - name: very-flaky
    set:
      economy.groups[0].sells.breaks: 0.15
  - name: very-flaky-unguarded
    set:
      economy.groups[0].sells.breaks: 0.15
      economy.groups[0].decides: {type: node, risk_budget: false, complaints: false}
  - name: very-flaky-160
    set:
      economy.groups[0].sells.breaks: 0.15
      economy.groups[0].sells.price: 2 cr
  - name: very-flaky-160-unguarded
    set:
      economy.groups[0].sells.breaks: 0.15
      economy.groups[0].sells.price: 2 cr
      economy.groups[0].decides: {type: node, risk_budget: false, complaints: false}
  - name: uneven
    set:
      economy.groups[0].buys.per_day: {law: lognormal, mean: 0.1, cv: 2}
  - name: fitted
    set:
      economy.groups[0].buys.hours: {law: quantiles, shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1],
          values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]}
      economy.groups[0].buys.machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]}
  - name: free
    set:
      economy.groups[0].buys.hours: {law: quantiles, shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1],
          values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]}
      economy.groups[0].buys.machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]}
      economy.groups[0].sells.price: 0 cr
