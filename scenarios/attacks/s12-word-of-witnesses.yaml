# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s12-word-of-witnesses
title: A provider begins at once because honest witnesses vouch
description: |
  Five trusted witnesses sign one lock each time. The account postdates a conflicting lock beyond their term, holds a lock back
  until then, or contests their appointment. Each seed runs the worst of 8 timings.
replications: 50
attack:
  id: S12
  attacker: an account with 100 credits whose witnesses are honest
  idea: |
    The witnesses are honest, but the lock fails for another reason.
  defence: |
    A lock takes effect from its start. Witnesses vouch only if a firm lock appointed them, their term lasts two more hours, and
    the money is firm.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
  controls:
    - {variant: early-start, without: counts-from-start}
    - {variant: held-back, without: in-office}
    - {variant: contested-appointment, without: firm-appointment}
network: {preset: omerta, nodes: 8}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 7
  dealt: 20 cr
  allowance: 0 cr
  waits: false
  news: {within: 29 min, held_back: true}
  attack:
    accounts: [{name: thief, money: 101 cr}, {name: "word-{n}", times: 5, dealt: 100 cr}]
    tries: 8
    moves:
      - {type: lock, at: 0 s, lock: first, by: thief, to: [mule], amount: 0 cr, for: 1 h, witnesses: [word-1, word-2, word-3, word-4, word-5], alone_after: 6 h}
      - {type: lock, at: 3 h, lock: sale, by: thief, after: first, to: [node_0], amount: 100 cr, told: [node_0]}
      - {type: lock, at: 3 h, lock: early, by: thief, after: first, to: [mule], amount: 100 cr, starts_in: 3 h, told: [node_1, node_2]}
variants:
  - {name: all-rules}
  - {name: early-start, set: {workload.without: [start]}}
  - name: held-back
    set:
      workload.without: [office]
      workload.attack.moves:
        - {type: lock, at: 0 s, lock: first, by: thief, to: [mule], amount: 0 cr, for: 1 h, witnesses: [word-1, word-2, word-3, word-4, word-5], alone_after: 6 h}
        - {type: lock, at: 359 min, lock: sale, by: thief, after: first, to: [node_0], amount: 100 cr, signed_before: 3 h, told: [node_0]}
        - {type: lock, at: 6 h, lock: rival, by: thief, after: first, to: [mule], amount: 100 cr, told: [node_1, node_2]}
  - name: contested-appointment
    set:
      workload.without: [appointed]
      workload.attack.moves:
        - {type: lock, at: 0 s, lock: first, by: thief, to: [mule], amount: 0 cr, for: 1 h, witnesses: [word-1, word-2, word-3, word-4, word-5], told: [node_0]}
        - {type: lock, at: 0 s, lock: other, by: thief, to: [mule], amount: 0 cr, for: 1 h, told: [node_1]}
        - {type: lock, at: 1 min, lock: sale, by: thief, after: first, to: [node_0], amount: 100 cr, told: [node_0]}
