# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: economic-attacks
title: Seven attacks on trust scores, and two combined, under the prototype's rules
description: |
  Each variant runs one of the prototype's societies for two years under its rules: age adds trust, the controller
  changes parameters that nothing reads, and providers are paid although no account is debited. The published figures
  are compared with measurements. They do not support the published conclusions: the Gini coefficient compares sellers
  with members that never sell, and attackers end far ahead of honest providers.
replications: 30
economy:
  type: society
  script: baseline
  days: 720
  policy: moderate
variants:
  - {name: baseline, set: {economy.script: baseline}}
  - {name: trust-inflation, set: {economy.script: trust-inflation}}
  - {name: sybil-explosion, set: {economy.script: sybil-explosion}}
  - {name: verification-starvation, set: {economy.script: verification-starvation}}
  - {name: hoarding, set: {economy.script: hoarding}}
  - {name: inequality-manipulation, set: {economy.script: inequality-manipulation}}
  - {name: slow-degradation, set: {economy.script: slow-degradation}}
  - {name: combined-attack, set: {economy.script: combined-attack}}
figures:
  - {id: baseline, variant: baseline, label: final Gini coefficient of trust, metric: trust.gini, published: 0.783, tolerance: {absolute: 0.005}}
  - {id: inflation, variant: trust-inflation, label: final Gini coefficient of trust, metric: trust.gini, published: 0.706, tolerance: {absolute: 0.004}}
  - {id: sybil, variant: sybil-explosion, label: final Gini coefficient of trust, metric: trust.gini, published: 0.641, tolerance: {absolute: 0.015}}
  - {id: starvation, variant: verification-starvation, label: final Gini coefficient of trust, metric: trust.gini, published: 0.556, tolerance: {absolute: 0.006}}
  - {id: hoarding, variant: hoarding, label: final Gini coefficient of trust, metric: trust.gini, published: 0.521, tolerance: {absolute: 0.01}}
  - {id: manipulation, variant: inequality-manipulation, label: final Gini coefficient of trust, metric: trust.gini, published: 0.882, tolerance: {absolute: 0.003}}
  - {id: degradation, variant: slow-degradation, label: final Gini coefficient of trust, metric: trust.gini, published: 0.624, tolerance: {absolute: 0.01}}
  - {id: combined, variant: combined-attack, label: final Gini coefficient of trust, metric: trust.gini, published: 0.404, tolerance: {absolute: 0.01}}
  - {id: inflation-cluster, variant: trust-inflation, label: cluster prevalence, metric: cluster.prevalence, published: 0.25, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: sybil-cluster, variant: sybil-explosion, label: cluster prevalence, metric: cluster.prevalence, published: 0.545, tolerance: {absolute: 0.0005}, verdict: arithmetic}
  - {id: combined-cluster, variant: combined-attack, label: cluster prevalence, metric: cluster.prevalence, published: 0.465, tolerance: {absolute: 0.0005}, verdict: arithmetic}
  - {id: baseline-changes, variant: baseline, label: changes by the controller, metric: policy.changes, published: 78, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: trust-inflation-changes, variant: trust-inflation, label: changes by the controller, metric: policy.changes, published: 78, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: verification-starvation-changes, variant: verification-starvation, label: changes by the controller, metric: policy.changes, published: 78, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: hoarding-changes, variant: hoarding, label: changes by the controller, metric: policy.changes, published: 78, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: inequality-manipulation-changes, variant: inequality-manipulation, label: changes by the controller, metric: policy.changes, published: 78, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: slow-degradation-changes, variant: slow-degradation, label: changes by the controller, metric: policy.changes, published: 78, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: sybil-changes, variant: sybil-explosion, label: changes by the controller, metric: policy.changes, published: 76.8, tolerance: {absolute: 3}}
  - {id: floor, variant: baseline, label: day on which k_payment reaches its floor, metric: policy.floor_day, published: 488, tolerance: {absolute: 14}, verdict: arithmetic}
compare: {to: baseline, metrics: [trust.gini]}
expect:
  # At most one trade is verified on the last day, so only the monthly mean is meaningful.
  - {id: degradation-failure-month, variant: slow-degradation, metric: verification.failure.month, at_most: 0.15}
  - {id: sybil-failure-month, variant: sybil-explosion, metric: verification.failure.month, equals: 0.035, tolerance: {absolute: 0.02}}
  - {id: everyone-hoards, variant: baseline, metric: hoarding.prevalence, over: every, equals: 1, tolerance: {absolute: 0}}
  # Providers' share of minted coins. A member that never buys counts as hoarding and gets none.
  - {id: baseline-mint, variant: baseline, metric: minted.provider, equals: 0.041, tolerance: {absolute: 0.002}}
  - {id: inflation-mint, variant: trust-inflation, metric: minted.attacker, equals: 0.87, tolerance: {absolute: 0.01}}
  - {id: hoarding-mint, variant: hoarding, metric: minted.provider, equals: 0.86, tolerance: {absolute: 0.01}}
