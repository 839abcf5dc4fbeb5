# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: formulas
title: The prototype's economic tables, recomputed from its formulas
description: |
  The prototype's printed tables are compared with its formulas. Payments and transfers agree. The table of burns by
  amount does not follow from the formula beside it: it prints 0, 5, 10, 15 and 20 % where the formula gives 0.8, 6.0,
  20.8, 40.1 and 60.0 %. The worked example of local trust sums over acquaintances, as documented; the programs take the
  best path only.
replications: 1
economy: {type: formulas}
expect:
  - {metric: payment_share.k1.t1, equals: 0.5, tolerance: {absolute: 1.0e-12}}
  - {metric: payment_share.k2.t1, equals: 0.6667, tolerance: {absolute: 0.0001}}
  - {metric: payment_share.k5.t1, equals: 0.8333, tolerance: {absolute: 0.0001}}
  - {metric: payment_share.k10.t0.1, equals: 0.5, tolerance: {absolute: 1.0e-12}}
  - {metric: payment_share.k10.t10, equals: 0.9901, tolerance: {absolute: 0.0001}}
  - {metric: transfer_burn.t50, equals: 0.67, tolerance: {absolute: 0.005}}
  - {metric: transfer_burn.t100, equals: 0.5, tolerance: {absolute: 0.005}}
  - {metric: transfer_burn.t500, equals: 0.17, tolerance: {absolute: 0.005}}
  - {metric: transfer_burn.t1000, equals: 0.09, tolerance: {absolute: 0.005}}
  - {metric: amount_burn.x0.1, equals: 0.008, tolerance: {absolute: 0.0005}}
  - {metric: amount_burn.x1, equals: 0.060, tolerance: {absolute: 0.0005}}
  - {metric: amount_burn.x10, equals: 0.208, tolerance: {absolute: 0.0005}}
  - {metric: amount_burn.x100, equals: 0.401, tolerance: {absolute: 0.0005}}
  - {metric: amount_burn.x1000, equals: 0.600, tolerance: {absolute: 0.0005}}
  - {metric: local_trust.first, equals: 0.280, tolerance: {absolute: 1.0e-12}}
  - {metric: local_trust.second, equals: 0.270, tolerance: {absolute: 1.0e-12}}
  - {metric: local_trust.sum, equals: 0.550, tolerance: {absolute: 1.0e-12}}
