# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: double-spend-detection
title: Double-spend detection by network connectivity
description: |
  Two conflicting payments are flooded in sequence, so there is no race. Every node connected to the spender detects the
  conflict, its fastest peer first. The published figures are means of 30 trials with one seed, and each replication
  repeats that experiment. Tolerances are three standard deviations between experiments, or the printed precision if
  that is wider. At connectivity 0.1 the published time is rather high, and the claim that completeness is independent
  of connectivity fails below ln N / N.
replications: 30
economy:
  type: double-spend-detection
  nodes: 50
  connectivities: [0.01, 0.02, 0.03, 0.05, 0.1, 0.3, 0.5, 1]
  trials: 30
variants:
  - {name: nodes-50, set: {economy.nodes: 50}}
  - {name: nodes-100, set: {economy.nodes: 100}}
  - {name: nodes-100-preferential, set: {economy.nodes: 100, economy.topology: barabasi-albert}}
expect:
  - {id: time-0.1, variant: nodes-50, metric: detection.time.0.1, equals: 0.046, tolerance: {absolute: 0.002}}
  - {id: time-0.5, variant: nodes-50, metric: detection.time.0.5, equals: 0.042, tolerance: {absolute: 0.001}}
  - {id: time-1, variant: nodes-50, metric: detection.time.1, equals: 0.042, tolerance: {absolute: 0.001}}
  - {id: spread-0.1, variant: nodes-50, metric: detection.spread.0.1, equals: 97.6, tolerance: {absolute: 4.9}}
  - {id: spread-0.5, variant: nodes-50, metric: detection.spread.0.5, equals: 98, tolerance: {absolute: 0.5}}
  - {id: spread-1, variant: nodes-50, metric: detection.spread.1, over: every, equals: 98, tolerance: {absolute: 0.000001}}
  - {id: large-time-0.1, variant: nodes-100, metric: detection.time.0.1, equals: 0.043, tolerance: {absolute: 0.001}}
  - {id: large-time-0.5, variant: nodes-100, metric: detection.time.0.5, equals: 0.041, tolerance: {absolute: 0.001}}
  - {id: sparse-0.01, variant: nodes-100, metric: detection.spread.0.01, equals: 6.6, tolerance: {absolute: 5.1}}
  - {id: sparse-0.02, variant: nodes-100, metric: detection.probability.0.02, equals: 87, tolerance: {absolute: 15}}
  - {id: sparse-0.03, variant: nodes-100, metric: detection.spread.0.03, equals: 89, tolerance: {absolute: 12}}
  - {id: sparse-0.05, variant: nodes-100, metric: detection.spread.0.05, equals: 98.4, tolerance: {absolute: 6.5}}
  - {id: preferential-0.1, variant: nodes-100-preferential, metric: detection.time.0.1, equals: 0.05, tolerance: {absolute: 0.0033}}
  - {id: preferential-0.5, variant: nodes-100-preferential, metric: detection.time.0.5, equals: 0.047, tolerance: {absolute: 0.0018}}
