# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-double-spend
title: A member spends twice across a partition, in the third of five years
description: |
  Ten members become two hundred. Six run in full. On day 900 a partition cuts two sellers off for twelve hours. A cheat reaches
  both sides, shows each a chain of its own, and locks its money on each. The side with the witnesses makes its lock firm.
  The seller on the other side loses what it has served, which its trust limit bounds.
seed: 3021
replications: 1
economy:
  type: nodes
  days: 1825
  groups:
    - {name: cheat, count: 1, buys: {per_day: 0}}
    - {name: islanders, count: 2, sells: {price: 1 cr, machines: 4}, decides: {type: node, pricing: fixed}}
    - {name: shop, count: 1, sells: {price: 31.5 cr}, decides: {type: node, pricing: fixed}}
    - name: members
      count: 10
      grows_to: 200
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
  jobs:
    - {at: 21601 h, consumer: 0, provider: 1, hours: 10}
    - {at: 21602 h, consumer: 0, provider: 3, hours: 10}
full_nodes:
  members: {cheat: 1, islanders: 2, members: 3}
  faults:
    - {type: partition, at: 900 d, duration: 12 h, groups: [{group: islanders}, [shared, members-1, members-2, members-3]]}
  faulty:
    - {nodes: {group: cheat}, behaviour: two-headed-consumer, confidants: {group: islanders}, at: 900 d, duration: 12 h}
expect:
  - {metric: full.contested, at_least: 1}
  - {metric: full.lost, at_least: 5}
