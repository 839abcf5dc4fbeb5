# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s07-one-lock-for-many
title: Conflicting locks for seven providers, with two lying witnesses
description: |
  An account appoints five witnesses, two of which sign anything. Five hours later it sends conflicting locks to seven providers,
  and asks each honest witness to sign a different one. Providers begin at once if they trust the witnesses.
replications: 10
attack:
  id: S7
  attacker: an account with 20 credits, and two of its five witnesses
  idea: |
    Each provider sees a lock that looks like the only one.
  defence: |
    Four of five witnesses must sign, and an honest one signs only one successor of a lock. So at most one lock is valid.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: one-is-served, metric: payments.sold, over: every, at_most: 1}
  controls:
    - {variant: three-sign, without: four-signatures}
network: {preset: omerta, nodes: 12}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 20 cr
  acquaintances: 11
  dealt: 20 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 21 cr}, {name: liar-1, dealt: 20 cr}, {name: liar-2, dealt: 20 cr}]
    tries: 12
    moves:
      - {type: lock, at: 0 s, lock: first, by: thief, to: [mule], amount: 0 cr, for: 1 h, witnesses: [node_0, node_1, node_2, liar-1, liar-2]}
      - {type: lock, at: 5 h, lock: many, by: thief, after: first, to: [node_5, node_6, node_7, node_8, node_9, node_10, node_11], amount: 20 cr, signed_before: 1 min}
variants:
  - {name: two-liars}
  - name: one-liar
    set:
      workload.attack.moves[0].witnesses: [node_0, node_1, node_2, node_3, liar-1]
  - {name: three-sign, set: {workload.without: [four-witnesses]}}
