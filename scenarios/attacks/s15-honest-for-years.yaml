# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s15-honest-for-years
title: Years of honest trade, then repeated double spending
description: |
  Five identities trade 0.02 credits a day with every node for one, two or five years. Then they witness double spends of ten
  accounts, as in S8. No node may lose more than a year of those trades, 36.5 credits.
replications: 5
attack:
  id: S15
  attacker: ten accounts with 10 credits, and five identities that were honest for years
  idea: |
    Trust is earned slowly and spent in a day.
  defence: |
    Trust is the value of past trades, halved every 180 days, and can be spent once.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: what-was-dealt-and-no-more, metric: payments.worst_loss, over: every, at_most: 36.5}
  controls:
    - {variant: nothing-is-booked, without: booking}
  measures: {return: payments.worst_loss}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 30 cr
  acquaintances: 4
  dealt: 0 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: "thief-{n}", times: 10, money: 10 cr}, {name: "ally-{n}", times: 5, dealt: 0.02 cr, dealt_days: 365}]
    tries: 6
    moves:
      - {type: lock, at: 0 s, times: 10, lock: "first-{n}", by: "thief-{n}", to: [mule], amount: 0 cr, for: 1 h, witnesses: [ally-1, ally-2, ally-3, ally-4, ally-5]}
      - {type: lock, at: 5 h, times: 10, every: 40 min, lock: "sale-{n}", by: "thief-{n}", after: "first-{n}", to: [node_0], amount: 9 cr, told: [node_0]}
      - {type: lock, at: 5 h, times: 10, every: 40 min, lock: "rival-{n}", by: "thief-{n}", after: "first-{n}", to: [mule], amount: 9 cr, told: [node_1]}
variants:
  - {name: one-year}
  - name: two-years
    set: {workload.attack.accounts: [{name: "thief-{n}", times: 10, money: 10 cr}, {name: "ally-{n}", times: 5, dealt: 0.02 cr, dealt_days: 730}]}
  - name: five-years
    set: {workload.attack.accounts: [{name: "thief-{n}", times: 10, money: 10 cr}, {name: "ally-{n}", times: 5, dealt: 0.02 cr, dealt_days: 1825}]}
  - name: all-at-once
    set: &at-once {"workload.attack.moves[1].every": 1 s, "workload.attack.moves[2].every": 1 s}
  - {name: nothing-is-booked, set: {<<: *at-once, workload.without: [book]}}
