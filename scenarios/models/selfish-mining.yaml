# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Revenue of a selfish miner
description: |
  One pool withholds its blocks and publishes them when that wastes the work of others. Its share of the blocks in the
  chain is compared with the formula of Eyal and Sirer ("Majority is not enough", 2014, equation 8), at several shares
  of power. Half of the honest miners extend its block in a tie, so selfish mining pays above a quarter of the total
  power.
replications: 60
network:
  preset: omerta
  nodes: 20
  loss: off
  contention: queues
workload:
  type: mining
  blocks: 5000
  gamma: 0.5
  pools: [{node: node_0, power: 0.3, strategy: selfish}]
expect:
  - {metric: mining.selfish_revenue, equals: mining.selfish_revenue_theory, tolerance: {absolute: 0.01}}
sweep:
  axes:
    - {key: "workload.pools[0].power", from: 0.1, to: 0.45, steps: 8}
  metrics: [mining.selfish_revenue, mining.selfish_revenue_theory, mining.stale, mining.reorganisation_depth]
