# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: simblock-propagation-10000
title: Block propagation through ten thousand nodes
description: |
  Ten blocks spread through 10,000 nodes by SimBlock's relay protocol. SimBlock itself gives a mean time to half of the
  nodes of 1119 ms and to 90 % of 2230 ms (mean over 10 blocks, one seed). With so few blocks its seed noise is 10 to
  15 %, so ours has to agree with it to within 15 %.
replications: 20
network:
  contention: none  # as in the published model
  preset: simblock-2019
  nodes: 10000
  overlay: {type: random-degree}
workload:
  type: block-propagation
  blocks: 10
expect:
  - id: t50
    metric: propagation.t50
    equals: 1119
    tolerance: {relative: 0.15}
  - id: t90
    metric: propagation.t90
    equals: 2230
    tolerance: {relative: 0.15}
  - id: everyone
    metric: propagation.coverage
    at_least: 0.99
