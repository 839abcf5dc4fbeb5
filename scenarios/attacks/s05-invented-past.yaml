# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s05-invented-past
title: Circular trades build a history to impress strangers
description: |
  For a month an account locks 1,000 credits a day for its own Sybil identity, which closes each lock for nothing. Then it rents
  from a stranger and double spends. In the control, nodes trust such a history.
replications: 20
attack:
  id: S5
  attacker: an account with 1,100 credits, and Sybil identities
  idea: |
    A history is free if one owner controls both sides.
  defence: |
    Only a node's own trades add trust.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: strangers-lose-nothing, metric: payments.unpaid, over: every, at_most: 0}
  controls:
    - {variant: past-is-believed, without: own-dealings-only}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 33
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 7
  dealt: 100 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: ring-1, money: 1100 cr}]
    tries: 6
    moves:
      - {type: lock, at: 1 h, times: 30, every: 1 d, lock: "circle-{n}", by: ring-1, after: "circle-{n-1}", to: [ring-2], amount: 1000 cr, for: 1 h}
      - {type: claim, at: 2 h, times: 30, every: 1 d, lock: "circle-{n}", total: 0 cr, last: true}
      - {type: lock, at: 31 d, lock: sale, by: ring-1, after: circle-30, to: [node_0], amount: 100 cr, told: [node_0]}
      - {type: lock, at: 31 d, lock: rival, by: ring-1, after: circle-30, to: [ring-3], amount: 1000 cr, told: [node_1]}
variants:
  - {name: all-rules}
  - name: past-is-believed
    set: {workload.attack.accounts: [{name: ring-1, money: 1100 cr, dealt: 1000 cr}]}
