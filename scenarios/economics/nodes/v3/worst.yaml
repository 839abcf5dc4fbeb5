# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-worst
title: The strongest attack that a search has found
description: |
  86 providers connect to all 200 members and serve at half the price for half a year. Then each complains falsely about two of
  a quarter of the members, asks three times the lowest price, and breaks off three sessions in four.
seed: 3101
replications: 10
economy:
  type: nodes
  days: 1825
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 200
      grows_to: 200
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr}
    - name: insiders
      count: 86
      sells: {price: 2 cr, machines: 4}
      decides:
        type: schedule
        attacker: true
        strategies:
          - {price_basis: configured, price_percent: 50}
          - {from: 182 d, price_basis: lowest, price_percent: 300, failing_percent: 100, fail_rate_percent: 75,
             lying_percent: 100, false_complaints: 2, victims_percent: 25}
adversary: {served_at_least: 0}   # no plan wins, so a campaign uses all its attempts
expect:
  - {id: most-jobs-are-served, metric: trade.served_last_year, over: interval, at_least: 75}
