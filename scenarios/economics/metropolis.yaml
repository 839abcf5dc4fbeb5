# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: metropolis
title: Ten thousand identities for five years, with a collusion ring after one year
description: |
  A connected economy with heavy-tailed activity, arrivals and departures. After a year, a ring of 350 joins and trades
  only internally. Members that sell little have low trust scores, so the prototype's policy parameters burn nearly
  every payment and coins run short for a time. Milder parameters avoid that. The expectation of 10,000 failed trades is
  violated: there are 8,000 to 9,600.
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
