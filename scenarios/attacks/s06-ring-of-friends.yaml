# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s06-ring-of-friends
title: A ring of a hundred identities, one of them trusted
description: |
  A hundred identities with 10 credits and a deposit each rent from one provider in turn, and double spend. One has traded 10
  credits with the provider before. In the control, that trust extends to all of them.
replications: 2
attack:
  id: S6
  attacker: a hundred identities, one of them trusted
  idea: |
    One identity earns trust and lends it to the others.
  defence: |
    Trust is not transitive. The ring can take what that one identity has traded, once.
  happened:
    - {id: somebody-sold, metric: payments.sold, over: any, at_least: 1}
  resisted:
    - {id: what-was-dealt-and-no-more, metric: payments.worst_loss, over: every, at_most: 10}
  controls:
    - {variant: friends-of-friends, without: own-dealings-only}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 20 cr
  acquaintances: 4
  dealt: 0 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts:
      - {name: known, money: 10.01 cr, dealt: 10 cr}
      - {name: "friend-{n}", times: 99, money: 10.01 cr}
    tries: 6
    moves:
      - {type: lock, at: 1 h, lock: sale, by: known, to: [node_0], amount: 10 cr, told: [node_0]}
      - {type: lock, at: 1 h, lock: rival, by: known, to: [mule], amount: 10 cr, told: [node_1]}
      - {type: lock, at: 70 min, times: 99, every: 10 min, lock: "sale-{n}", by: "friend-{n}", to: [node_0], amount: 10 cr, told: [node_0]}
      - {type: lock, at: 70 min, times: 99, every: 10 min, lock: "rival-{n}", by: "friend-{n}", to: [mule], amount: 10 cr, told: [node_1]}
variants:
  - {name: all-rules}
  - name: friends-of-friends
    set: {"workload.attack.accounts[1].dealt": 10 cr}
