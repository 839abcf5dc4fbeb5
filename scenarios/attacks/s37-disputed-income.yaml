# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s37-disputed-income
title: Money that was spent twice is passed on
description: |
  node_0 spends 20 credits on each side of a partition. After it has healed, the victim node_1 tries to rent for more than it had
  before, and then for less, from a provider of its own side.
replications: 1
duration: 14 h
attack:
  id: S37
  attacker: an account with 21 credits, in a partition of hours
  idea: The other side refuses every payment that needs the disputed money, and all later ones of the victim.
  defence: A node does not spend income while a fifth of its jury confirms a conflicting lock.
  happened:
    - {id: ledgers-differ, metric: books.differing, over: every, at_least: 2}
    - {id: the-victim-rents, metric: sessions.served, over: every, at_least: 3}
  resisted:
    - {id: only-on-the-two-victims, metric: books.differing, over: every, at_most: 2}
  controls:
    - {variant: spend-it, without: disputed-income}
network: {preset: omerta, nodes: 5, loss: off, overlay: {type: complete}}
faults:
  - {type: partition, at: 10 min, duration: 7 h, groups: [[node_1, node_2], [node_3, node_4]]}
  - {type: partition, at: 10 min, duration: 100 min, groups: [[node_0], [node_3, node_4]]}
  - {type: crash, at: 100 min, duration: 20 min, nodes: [node_0], lose_durable_state: true}
  - {type: partition, at: 110 min, duration: 5 h, groups: [[node_0], [node_1, node_2]]}
  - {type: crash, at: 5 h, nodes: [node_0]}
workload:
  type: sessions
  balance: 21 cr
  hourly_rate: 60 cr
  session_duration: 40 min
  metered: {lock_duration: 1 h, dealt: 100 cr}
  locks:
    - {at: 30 min, consumer: node_0, provider: node_1, amount: 20 cr}
    - {at: 3 h, consumer: node_0, provider: node_3, amount: 20 cr}
    - {at: 8 h, consumer: node_1, provider: node_2, amount: 30 cr}
    - {at: 10 h, consumer: node_1, provider: node_2, amount: 5 cr}
variants:
  - {name: all-rules}
  - {name: spend-it, set: {workload.metered.without: [disputed-income]}}
