# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: metropolis
title: Ten thousand identities, five years, a ring after one
description: |
  A connected economy with a heavy tail of activity, arrivals and departures. After a year a ring of 350 joins that trades
  with itself alone. Where little is sold by each, trust is low, and with the levers where the documents put them nearly
  all that is paid or sold is burnt, so that for a time there are not enough coins to trade with. Easier levers spare that.
  The expectation of 10,000 failed trades is violated: there are 8,000 to 9,600.
replications: 3
economy:
  type: society
  script: metropolis
  days: 1825
  policy: moderate
  rules: connected
variants:
  - {name: documented-levers, set: {}}
  - {name: easy-levers, set: {economy.levers: {payment_k: 1, transfer_k: 0.001}}}
expect:
  - {id: ring-is-found, metric: cluster.prevalence, over: every, at_least: 0.03}
  - {id: coins-run-short, variant: documented-levers, metric: trades.unpaid, over: every, at_least: 10000}
  - {id: coins-suffice, variant: easy-levers, metric: trades.unpaid, over: every, at_most: 1000}
  - {id: ring-earns-little, variant: easy-levers, metric: minted.attacker, over: every, at_most: 0.02}
