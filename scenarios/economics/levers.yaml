# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: levers
title: Effect of each policy parameter on the connected economy
description: |
  The prototype found that policy has almost no effect, because nothing read its parameters. Under the connected rules
  all are read. Each variant changes one parameter; the isolation threshold is tested with a ring that also works for
  others. Every variant contradicts the published effect of 0.
replications: 10
economy:
  type: society
  script: sybil-explosion
  days: 720
  policy: none
  rules: connected
  money: {mint_factor: 0.01, opening_stock: 100}
variants:
  - {name: documented, set: {}}
  - {name: payment-k, set: {economy.levers.payment_k: 0.3}}
  - {name: transfer-k, set: {economy.levers.transfer_k: 0.003}}
  - {name: ring, set: {economy.script: every-attack}}
  - {name: ring-isolation, set: {economy.script: every-attack, economy.levers.isolation_threshold: 0.7}}
  - {name: tau, set: {economy.levers.transaction_tau_days: 180}}
  - {name: policy, set: {economy.policy: moderate}}
figures:
  - {id: payment-k, variant: payment-k, less: documented, label: effect of k of payments on what providers earn, metric: earned.mean.provider, published: 0, tolerance: {absolute: 1}, verdict: contradicted}
  - {id: transfer-k, variant: transfer-k, less: documented, label: effect of k of transfers on the wealth of consumers, metric: wealth.mean.consumer, published: 0, tolerance: {absolute: 1}, verdict: contradicted}
  - {id: isolation, variant: ring-isolation, less: ring, label: effect of the isolation threshold on the trust of attackers, metric: trust.mean.attacker, published: 0, tolerance: {absolute: 0.01}, verdict: contradicted}
  - {id: tau, variant: tau, less: documented, label: effect of tau of transactions on mean trust, metric: trust.mean, published: 0, tolerance: {absolute: 0.1}, verdict: contradicted}
  - {id: policy, variant: policy, less: documented, label: effect of policy on what providers earn, metric: earned.mean.provider, published: 0, tolerance: {absolute: 1}, verdict: contradicted}
