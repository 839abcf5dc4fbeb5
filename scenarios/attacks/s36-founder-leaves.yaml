# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s36-founder-leaves
title: The only anchor leaves for good
description: |
  A founder pays one of two members and leaves. The members have never traded with each other. One rents from the other, which
  then spends what it has earned.
replications: 2
duration: 12 h
attack:
  id: S36
  attacker: a founder that switches its computer off
  idea: Trust needs a confirmed payment, and confirmation would need a trusted peer.
  defence: One neighbour on the member list keeps a node online.
  happened:
    - {id: the-founder-leaves, metric: sessions.crashes, over: every, at_least: 1}
    - {id: members-trade, metric: sessions.served, over: every, at_least: 2}
  resisted:
    - {id: earnings-are-spent, metric: sessions.served, over: every, at_least: 3}
  controls:
    - {variant: only-trusted-neighbours, without: known-neighbour}
network: {preset: omerta, nodes: 3, loss: off, overlay: {type: complete}}
faults: [{type: crash, at: 4 h, nodes: [node_0]}]
workload:
  type: sessions
  balance: 100 cr
  hourly_rate: 6 cr
  session_duration: 20 min
  metered: {lock_duration: 3 h, founders: [node_0]}
  locks:
    - {at: 30 s, consumer: node_0, provider: node_1, amount: 2 cr}
    - {at: 5 h, consumer: node_1, provider: node_2, amount: 1.5 cr}
    - {at: 8 h, consumer: node_2, provider: node_1, amount: 1 cr}
variants:
  - {name: all-rules}
  - {name: only-trusted-neighbours, set: {workload.metered.without: [known-neighbour]}}
