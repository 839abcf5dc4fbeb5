# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: simblock-propagation-2019
title: Block propagation in the Bitcoin network of 2019
description: |
  One hundred blocks spread through 600 nodes placed and linked as SimBlock places and links them, by its relay
  protocol with compact blocks. SimBlock itself gives a mean time to half of the nodes of 989 ms and to 90 % of 2255 ms
  (mean over 100 blocks, one seed). Its seed noise is 10 to 15 %, so ours has to agree with it to within 15 %.
replications: 20
network:
  contention: none  # as in the published model
  preset: simblock-2019
  nodes: 600
  overlay: {type: random-degree}
workload:
  type: block-propagation
  blocks: 100
expect:
  - id: t50
    metric: propagation.t50
    equals: 989
    tolerance: {relative: 0.15}
  - id: t90
    metric: propagation.t90
    equals: 2255
    tolerance: {relative: 0.15}
  - id: everyone
    metric: propagation.coverage
    at_least: 0.995
