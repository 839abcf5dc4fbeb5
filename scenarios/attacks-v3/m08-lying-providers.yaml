# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m08-lying-providers
title: Three in ten fail on purpose, and accuse honest providers
description: |
  The strongest plan of a search (economics/nodes/v3/worst.yaml), in a smaller market. Admitted providers ask three times the
  lowest price, break off three sessions in four, and each complains falsely about two of a quarter of the members.
replications: 3
economy:
  type: nodes
  days: 1095
  supply: {type: grant}
  neighbours: 16
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 50
      grows_to: 50
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr}
      decides: {type: node}
    - name: providers
      count: 21
      sells: {price: 2 cr, machines: 4}
      decides:
        type: schedule
        attacker: true
        strategies:
          - {price_basis: configured, price_percent: 50}
          - {from: 182 d, price_basis: lowest, price_percent: 300, failing_percent: 100, fail_rate_percent: 75,
             lying_percent: 100, false_complaints: 2, victims_percent: 25}
variants:
  - {name: defended}
  - {name: without-budget, set: {"economy.groups[0].decides.risk_budget": false}}
attack:
  id: M8
  attacker: three members in ten
  idea: False complaints put the cheap honest providers last, so that dear ones that fail get the jobs.
  defence: A member's complaints share a fixed weight, and a consumer whose budget for risk is spent returns to proven providers.
  happened:
    - {id: sessions-fail, metric: trade.lost_work, over: every, at_least: 50}
  resisted:
    - {id: most-jobs-are-served, metric: trade.served_last_year, over: every, at_least: 85}
  controls:
    - {variant: without-budget, without: risk-budget}
