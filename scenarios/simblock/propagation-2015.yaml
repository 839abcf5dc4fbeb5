# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: simblock-propagation-2015
title: Block propagation in the Bitcoin network of 2015
description: |
  One hundred blocks spread through 600 nodes placed and linked as SimBlock places and links them, by its relay
  protocol with compact blocks, over the delays and rates measured in 2015: slower links, so slower blocks.
replications: 20
network:
  contention: none  # as in the published model
  preset: simblock-2015
  nodes: 600
  overlay: {type: random-degree}
workload:
  type: block-propagation
  blocks: 100
