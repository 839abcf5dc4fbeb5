# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Transaction waiting time by fee
description: |
  Transactions bid for block space at 80 % load. Waits by fee are compared with those of Huberman, Leshno and Moallemi
  ("Monopoly without a monopolist", 2021).
replications: 30
duration: 20 d
warm_up: 2 d
network:
  contention: none  # as in the published model
  preset: omerta
  nodes: 5
  loss: off
workload: {type: mempool, load: 0.8, capacity: 50}
expect:
  - {metric: mempool.wait_highest, equals: mempool.wait_highest_theory, tolerance: {relative: 0.05}}
  - {metric: mempool.wait_median, equals: mempool.wait_median_theory, tolerance: {relative: 0.05}}
