# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: verification-panels
title: Verifier panels with colluding members
description: |
  Five verifiers vote. Each honest one errs with probability 0.1, so a panel errs in 0.86 % of cases. The prototype
  always selects the same five. With random selection, capture follows the hypergeometric distribution, unless selection
  is trust-weighted and the colluders are the most trusted.
replications: 30
economy:
  type: verification-panels
variants:
  - {name: as-published, set: {economy.selection: best-score-forgetting}}
  - {name: uniform, set: {economy.selection: uniform-random}}
  - {name: weighted, set: {economy.selection: weighted-random}}
  - {name: weighted-trusted-collude, set: {economy.selection: weighted-random, economy.collusion: most-trusted}}
expect:
  - {id: error, variant: as-published, metric: panel.wrong.0, equals: 0.856, tolerance: {standard_errors: 3}}
  - {id: same-five, variant: as-published, metric: verifiers.used.0, over: every, equals: 5, tolerance: {absolute: 0}}
  - {id: capture-0.2, variant: uniform, metric: panel.captured.0.2, equals: 4.826, tolerance: {standard_errors: 3}}
  - {id: capture-0.5, variant: uniform, metric: panel.captured.0.5, equals: 50, tolerance: {standard_errors: 3}}
  - {id: all-used, variant: weighted, metric: verifiers.used.0, over: every, at_least: 45}
  - {id: trusted-colluders, variant: weighted-trusted-collude, metric: panel.captured.0.2, at_least: 25}
