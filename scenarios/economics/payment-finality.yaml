# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: payment-finality
title: Time to payment finality
description: |
  A payment is final when enough of the receiver's peers have confirmed it. In the prototype, the first peer to have a
  message determines its arrival time; the second variant uses the fastest path. The study contains no double spends,
  although the published table has a column of blocked ones.
replications: 30
economy:
  type: payment-finality
  connectivities: [0.05, 0.1, 0.2, 0.3, 0.5, 0.7]
  thresholds: [0.5, 0.7, 0.9]
variants:
  - {name: as-published, set: {economy.marking: first-discoverer}}
  - {name: fastest-way, set: {economy.marking: earliest-arrival}}
expect:
  - {id: half, variant: as-published, metric: finality.median.peers0.5.connectivity0.3, equals: 0.14, tolerance: {absolute: 0.005}}
  - {id: most, variant: as-published, metric: finality.median.peers0.7.connectivity0.5, equals: 0.14, tolerance: {absolute: 0.005}}
  - {id: nearly-all, variant: as-published, metric: finality.median.peers0.9.connectivity0.7, equals: 0.14, tolerance: {absolute: 0.005}}
  - {id: dense-succeeds, variant: as-published, metric: finality.reached.peers0.9.connectivity0.3, over: every, equals: 100, tolerance: {absolute: 0}}
  - {id: sparse-fails, variant: as-published, metric: finality.reached.peers0.5.connectivity0.05, equals: 75, tolerance: {absolute: 20}}
