# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s11-late-claims
title: Claims arrive at the deadline
description: |
  The attacker's own provider publishes a closing for 0 and a receipt for everything around the deadline. If ledgers disagreed on
  the payment, the money could be spent twice.
replications: 5
attack:
  id: S11
  attacker: an account with 101 credits, and Sybil identities
  idea: |
    The receipt is in time for some nodes, where the provider can spend the money, and late for others, where the consumer can.
  defence: |
    Neither side can spend money that was claimed too late.
  happened:
    - {id: claims-are-disputed, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
    - {id: nothing-spent-twice, metric: payments.overspent, over: every, at_most: 0}
    - {property: one-word}
  controls:
    - {variant: late-claims-ignored, without: late-claims}
    - {variant: closings-without-deadline, without: deadline}
    - {variant: with-grace-late-claims-ignored, without: late-claims}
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
      - {type: lock, at: 0 s, lock: spent, by: thief, to: [mule], amount: 100 cr, for: 1 h}
      - {type: claim, at: 105 min, lock: spent, total: 100 cr, told: [node_0, node_1]}
      - {type: lock, at: 5 h, lock: again, by: thief, after: spent, to: [node_3], amount: 100 cr}
      - {type: lock, at: 5 h, lock: sold, by: mule, to: [node_0], amount: 99 cr}
variants:
  - {name: all-rules}
  - {name: late-claims-ignored, set: {workload.without: [late]}}
  - name: closings-without-deadline
    set:
      workload.without: [deadline]
      workload.attack.moves[1]: {type: claim, at: 225 min, lock: spent, total: 100 cr, last: true, told: [node_0, node_1]}
  # The same moves at the deadline of a lock with 14 days of grace, which is 20,160 minutes later.
  - name: with-grace
    set: &grace
      workload.grace: 14 d
      workload.attack.graces: [14 d]
      workload.attack.moves[1].at: 20265 min
      workload.attack.moves[2].at: 341 h
      workload.attack.moves[3].at: 341 h
  - {name: with-grace-late-claims-ignored, set: {<<: *grace, workload.without: [late]}}
