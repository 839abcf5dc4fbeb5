# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s28-rivals-in-the-second-hour
title: Strangers void locks that their provider has confirmed
description: |
  Strangers rent VMs, and delay each lock by 29 minutes. A conflicting lock follows 86 minutes later: other nodes receive it
  within their hour, the provider after nearly two. The provider's allowance is 14.4 credits, and an hour costs 2.
replications: 10
attack:
  id: S28
  attacker: 30 accounts with 5 credits each that can delay gossip
  idea: |
    One hour is put at risk but two are served, and a provider that considers itself paid would free its allowance.
  defence: |
    All service stays at risk until the lock is firm. Strangers in turn get the allowance and one more hour; concurrent ones get
    it twice.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: twice-the-allowance-at-most, metric: payments.worst_loss, over: every, at_most: 28.8}
  controls:
    - {variant: nothing-is-booked, without: booking}
  measures: {return: payments.worst_loss}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 10
  balance: 0 cr
  hourly_rate: 2 cr
  acquaintances: 4
  dealt: 20 cr
  allowance: 14.4 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: "thief-{n}", times: 30, money: 5 cr}]
    moves:
      - {type: lock, at: 1 h, times: 30, every: 6 h, lock: "sale-{n}", by: "thief-{n}", to: [node_0], amount: 4.9 cr, told: [node_0]}
      - {type: lock, at: 146 min, times: 30, every: 6 h, lock: "rival-{n}", by: "thief-{n}", to: [mule], amount: 2 cr, told: [node_1, node_2, node_3, node_4]}
variants:
  - {name: one-after-the-other}
  - name: all-at-once
    set: {"workload.attack.moves[0].every": 1 s, "workload.attack.moves[1].every": 1 s, workload.attack.tries: 12}
  - {name: nothing-is-booked, set: {workload.without: [book]}}
expect:
  - {id: an-hour-more-at-most, variant: one-after-the-other, metric: payments.worst_loss, over: every, at_most: 16.4}
