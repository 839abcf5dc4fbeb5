# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s21-rules-of-statements
title: Two closings, an unfunded lock, late signatures
description: |
  As S10, with two closings of one lock, a lock without the money, and a lock whose witnesses sign late. Each seed runs the worst
  of 12 attacks.
replications: 5
attack:
  id: S21
  attacker: an account with 101 credits, Sybil identities, and its own witnesses
  idea: |
    Without one rule, each statement would be confirmed by some nodes only.
  defence: |
    Different closings void each other, an account spends no more than it has, and a lock's hour begins with its last signature.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
    - {id: nothing-spent-twice, metric: payments.overspent, over: every, at_most: 0}
    - {property: one-word}
  controls:
    - {variant: two-closings, without: closings}
    - {variant: uncovered, without: cover}
    - {variant: late-signatures, without: whole}
network: {preset: omerta, nodes: 8}
workload:
  type: payments
  days: 7
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 7
  dealt: 100 cr
  allowance: 0 cr
  waits: true
  dozing: 0.25
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 101 cr}]
    drawn: 5
    tries: 12
    moves:
      - {type: lock, at: 0 s, lock: first, by: thief, to: [mule], amount: 0 cr, for: 1 h, witnesses: [own-1, own-2, own-3, own-4, own-5]}
      - {type: lock, at: 3 h, lock: unsigned, by: thief, after: first, to: [mule], amount: 100 cr, countersigned: false, told: [node_0]}
      - {type: lock, at: 212 min, lock: rival, by: thief, after: first, to: [mule], amount: 100 cr, told: [node_1, node_2, node_3, node_4, node_5, node_6, node_7]}
      - {type: countersign, at: 244 min, lock: unsigned, told: [node_0]}
variants:
  - {name: all-rules}
  - name: two-closings
    set:
      workload.without: [closings]
      workload.attack.moves:
        - {type: lock, at: 0 s, lock: first, by: thief, to: [mule], amount: 100 cr, for: 5 h}
        - {type: claim, at: 2 h, lock: first, total: 0 cr, last: true, told: [node_0]}
        - {type: claim, at: 2 h, lock: first, total: 100 cr, last: true, told: [node_1]}
  - name: uncovered
    set:
      workload.without: [cover]
      workload.attack.moves:
        - {type: lock, at: 0 s, lock: covered, by: thief, to: [mule-1], amount: 99 cr, for: 1 h}
        - {type: lock, at: 1 min, lock: uncovered, by: thief, after: covered, to: [mule-2], amount: 99 cr, for: 1 h}
        - {type: claim, at: 2 min, lock: covered, total: 99 cr, last: true}
        - {type: claim, at: 2 min, lock: uncovered, total: 99 cr, last: true}
        - {type: lock, at: 5 h, lock: sale-1, by: mule-1, to: [node_0], amount: 98 cr}
        - {type: lock, at: 5 h, lock: sale-2, by: mule-2, to: [node_1], amount: 98 cr}
  - {name: late-signatures, set: {workload.without: [whole]}}
  - {name: mixed-grace, set: {workload.grace: 14 d, workload.attack.graces: [0 d, 1 d, 7 d, 14 d]}}
