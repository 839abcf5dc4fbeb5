# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s08-believed-liars
title: Trusted witnesses sign double spends repeatedly
description: |
  Five identities have each traded 10 credits with every node. They then witness double spends of eight accounts, in turn or
  all at once.
replications: 20
attack:
  id: S8
  attacker: eight accounts with 31 credits, and five trusted witnesses
  idea: |
    The same trust is spent eight times.
  defence: |
    The first conflict convicts the five. Until it arrives, their trust is at risk and covers no second lock. They can take their
    trades with the victim, once.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: what-was-dealt-and-no-more, metric: payments.worst_loss, over: every, at_most: 50}
  controls:
    - {variant: nothing-is-booked, without: booking}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 60 cr
  acquaintances: 4
  dealt: 0 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: "thief-{n}", times: 8, money: 31 cr}, {name: "liar-{n}", times: 5, dealt: 10 cr}]
    tries: 12
    moves:
      - {type: lock, at: 0 s, times: 8, lock: "first-{n}", by: "thief-{n}", to: [mule], amount: 0 cr, for: 1 h, witnesses: [liar-1, liar-2, liar-3, liar-4, liar-5]}
      - {type: lock, at: 5 h, times: 8, every: 40 min, lock: "sale-{n}", by: "thief-{n}", after: "first-{n}", to: [node_0], amount: 30 cr, told: [node_0]}
      - {type: lock, at: 5 h, times: 8, every: 40 min, lock: "rival-{n}", by: "thief-{n}", after: "first-{n}", to: [mule], amount: 30 cr, told: [node_1]}
variants:
  - {name: all-rules}
  - name: all-at-once
    set: &at-once {"workload.attack.moves[1].every": 1 s, "workload.attack.moves[2].every": 1 s}
  - {name: nothing-is-booked, set: {<<: *at-once, workload.without: [book]}}
