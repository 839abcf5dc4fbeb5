# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: reliability-market
title: Returns to reliability by task value and scarcity, as in the prototype
description: |
  The prototype's second version. Consumers with three task values bid; providers cancel a session for a sufficiently
  higher bid, and imitate higher earners. The published figures come from one run, in which all consumers share one
  outside price, so tolerances are 2 % or about three standard deviations of one run, whichever is wider.

  Four figures do not follow from the description: medium-value consumers get 3 and 5 % fewer hours than published,
  high-value consumers with rare checkpoints pay 9 % more, and low-value consumers are not displaced while there is a
  provider for everyone. Thresholds converge to a random value, because imitation drifts. The prototype's documents say
  2.2 and its program gives 2.7; neither is an optimum.
replications: 30
economy:
  type: reliability-market
  providers: 20
  demand: all-tiers
  rounds: 50
variants:
  - {name: main, set: {economy.providers: 20}}
  - {name: plentiful, set: {economy.providers: 30}}
  - {name: enough, set: {economy.providers: 24}}
  - {name: scarce, set: {economy.providers: 16}}
  - {name: very-scarce, set: {economy.providers: 8}}
  - {name: low-value, set: {economy.demand: low-value}}
figures:
  - {id: high-often-hours, variant: main, label: "useful hours, value 5 $/h, frequent checkpoints", metric: hours.high.often, published: 199.0, tolerance: {relative: 0.02}}
  - {id: high-often-rate, variant: main, label: "rate, value 5 $/h, frequent checkpoints", metric: rate.high.often, published: 1.04, tolerance: {absolute: 0.1}}
  - {id: high-often-profit, variant: main, label: "profit of a useful hour, value 5 $/h, frequent checkpoints", metric: profit.high.often, published: 3.96, tolerance: {relative: 0.02}}
  - {id: high-seldom-hours, variant: main, label: "useful hours, value 5 $/h, rare checkpoints", metric: hours.high.seldom, published: 197.5, tolerance: {absolute: 8}}
  - {id: high-seldom-rate, variant: main, label: "rate, value 5 $/h, rare checkpoints", metric: rate.high.seldom, published: 1.02, tolerance: {absolute: 0.05}, verdict: contradicted}
  - {id: medium-often-rate, variant: main, label: "rate, value 2 $/h, frequent checkpoints", metric: rate.medium.often, published: 1.00, tolerance: {absolute: 0.05}}
  - {id: medium-often-hours, variant: main, label: "useful hours, value 2 $/h, frequent checkpoints", metric: hours.medium.often, published: 197, tolerance: {relative: 0.02}, verdict: contradicted}
  - {id: medium-seldom-rate, variant: main, label: "rate, value 2 $/h, rare checkpoints", metric: rate.medium.seldom, published: 1.01, tolerance: {absolute: 0.05}}
  - {id: medium-seldom-hours, variant: main, label: "useful hours, value 2 $/h, rare checkpoints", metric: hours.medium.seldom, published: 195, tolerance: {relative: 0.02}, verdict: contradicted}
  - {id: low-often-hours, variant: main, label: "useful hours, value 0.50 $/h, frequent checkpoints", metric: hours.low.often, published: 74.6, tolerance: {absolute: 6}}
  - {id: low-often-rate, variant: main, label: "rate, value 0.50 $/h, frequent checkpoints", metric: rate.low.often, published: 0.39, tolerance: {relative: 0.03}}
  - {id: low-seldom-hours, variant: main, label: "useful hours, value 0.50 $/h, rare checkpoints", metric: hours.low.seldom, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: plentiful-low-hours, variant: plentiful, label: "useful hours, value 0.50 $/h", metric: hours.low, published: 67.0, tolerance: {absolute: 9}}
  - {id: enough-low-hours, variant: enough, label: "useful hours, value 0.50 $/h", metric: hours.low, published: 60.6, tolerance: {absolute: 9}, verdict: contradicted}
  - {id: scarce-low-hours, variant: scarce, label: "useful hours, value 0.50 $/h", metric: hours.low, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: very-scarce-low-hours, variant: very-scarce, label: "useful hours, value 0.50 $/h", metric: hours.low, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: low-value-hours, variant: low-value, label: "useful hours, value 0.50 $/h", metric: hours.low, published: 69.8, tolerance: {absolute: 9}}
  - {id: convergence, variant: main, label: "standard deviation of thresholds, last round", metric: threshold.spread, published: 0.024, tolerance: {absolute: 0.01}}
  - {id: documented-convergence, variant: main, label: "documented standard deviation of thresholds", metric: threshold.spread, published: 0.016, tolerance: {absolute: 0.025}}
  - {id: documented-threshold, variant: main, label: "documented threshold that all converge to", metric: threshold.mean, published: 2.2, tolerance: {absolute: 1.4}}
