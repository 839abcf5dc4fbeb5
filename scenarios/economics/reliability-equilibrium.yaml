# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: reliability-equilibrium
title: Reliability of providers that imitate each other, as in the prototype
description: |
  Twenty providers cancel a session when a competing bid exceeds their threshold, and after each round move towards the
  top earner's. Thresholds converge, but to a random value: the mean varies by 0.3 between runs. A published single-run
  figure is therefore confirmed within three standard deviations of one run. Three published claims do not hold. Low
  thresholds do not earn more. Consumers with costly restarts do not end up with different providers. Nobody pays $1.31
  per useful hour, although all do pay about the same.
replications: 30
economy:
  type: reliability-equilibrium
  rounds: 30
variants:
  - {name: mixed, set: {economy.restarts: mixed}}
  - {name: all-cheap, set: {economy.restarts: all-cheap}}
  - {name: all-dear, set: {economy.restarts: all-dear}}
figures:
  - {id: first-spread, variant: mixed, label: "standard deviation of thresholds, first round", metric: spread.first, published: 0.844, tolerance: {absolute: 0.27}}
  - {id: last-spread, variant: mixed, label: "standard deviation of thresholds, last round", metric: spread.last, published: 0.147, tolerance: {absolute: 0.065}}
  - {id: convergence, variant: mixed, label: change of that deviation, metric: spread.change, published: -82.6, tolerance: {absolute: 9}}
  - {id: mean, variant: mixed, label: mean threshold, metric: threshold.mean, published: 2.07, tolerance: {absolute: 1}}
  - {id: least, variant: mixed, label: lowest threshold, metric: threshold.least, published: 1.72, tolerance: {absolute: 1}}
  - {id: most, variant: mixed, label: highest threshold, metric: threshold.most, published: 2.30, tolerance: {absolute: 1}}
  - {id: earnings, variant: mixed, label: correlation of threshold and earnings, metric: threshold.earnings, published: -0.397, tolerance: {absolute: 0.2}, verdict: contradicted}
  - {id: cheap-threshold, variant: mixed, label: "mean threshold, consumers with cheap restarts", metric: threshold.cheap, published: 1.963, tolerance: {absolute: 1}}
  - {id: dear-threshold, variant: mixed, label: "mean threshold, consumers with dear restarts", metric: threshold.dear, published: 2.104, tolerance: {absolute: 1}}
  - {id: sorting, variant: mixed, label: difference of these two, metric: threshold.sorting, published: 0.141, tolerance: {absolute: 0.05}, verdict: contradicted}
  - {id: cheap-cost, variant: mixed, label: "documented cost of a useful hour, rare losses", metric: cost.cheap, published: 1.31, tolerance: {absolute: 0.05}, verdict: contradicted}
  - {id: dear-cost, variant: mixed, label: "documented cost of a useful hour, heavy losses", metric: cost.dear, published: 1.31, tolerance: {absolute: 0.05}, verdict: contradicted}
  - {id: documented-cheap, variant: all-cheap, label: "documented mean threshold, all restarts cheap", metric: threshold.mean, published: 2.08, tolerance: {absolute: 0.8}}
  - {id: documented-dear, variant: all-dear, label: "documented mean threshold, all restarts dear", metric: threshold.mean, published: 2.21, tolerance: {absolute: 0.8}}
  - {id: documented-least, variant: mixed, label: "documented lowest threshold, mixed", metric: threshold.least, published: 2.16, tolerance: {absolute: 1}}
  - {id: documented-most, variant: mixed, label: "documented highest threshold, mixed", metric: threshold.most, published: 2.37, tolerance: {absolute: 1}}
compare: {to: all-cheap, metrics: [threshold.mean]}
