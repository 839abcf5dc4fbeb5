# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: double-spend-penalty
title: Inflation and attacker profit by detection rate and penalty
description: |
  Each replication runs the whole table with common random numbers. Even a detected double spend creates coins. An
  attacker's trust is valued at 1000 coins, ten times any balance, so every attack loses by construction. The published
  figures come from one seed; their tolerances are three standard deviations between seeds. Expectations that end in
  "mean" check the means over seeds.
replications: 30
economy:
  type: double-spend-penalty
expect:
  - {id: inflation-50-1, metric: inflation.detection0.5.penalty1, equals: 11.2, tolerance: {absolute: 3.2}}
  - {id: profit-50-1, metric: profit.detection0.5.penalty1, equals: -802, tolerance: {absolute: 74}}
  - {id: inflation-50-5, metric: inflation.detection0.5.penalty5, equals: 1.9, tolerance: {absolute: 1.7}}
  - {id: profit-50-5, metric: profit.detection0.5.penalty5, equals: -985, tolerance: {absolute: 41}}
  - {id: inflation-90-5, metric: inflation.detection0.9.penalty5, equals: 1.1, tolerance: {absolute: 0.46}}
  - {id: profit-90-5, metric: profit.detection0.9.penalty5, equals: -1000, tolerance: {absolute: 36}}
  - {id: inflation-99-1, metric: inflation.detection0.99.penalty1, equals: 4.7, tolerance: {absolute: 0.34}}
  - {id: profit-99-1, metric: profit.detection0.99.penalty1, equals: -943, tolerance: {absolute: 41}}
  - {id: inflation-50-5-mean, metric: inflation.detection0.5.penalty5, equals: 2.3, tolerance: {standard_errors: 3}}
  - {id: inflation-90-1-mean, metric: inflation.detection0.9.penalty1, equals: 5.3, tolerance: {standard_errors: 3}}
  - {id: inflation-90-5-mean, metric: inflation.detection0.9.penalty5, equals: 1.28, tolerance: {standard_errors: 3}}
  - {id: inflation-99-1-mean, metric: inflation.detection0.99.penalty1, equals: 4.85, tolerance: {standard_errors: 3}}
  - {id: stable-50-1, metric: stable.detection0.5.penalty1, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: stable-50-5, metric: stable.detection0.5.penalty5, over: every, equals: 100, tolerance: {absolute: 0}}
