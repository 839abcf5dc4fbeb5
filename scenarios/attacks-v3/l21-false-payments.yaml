# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l21-false-payments
title: Pay at one's own price, or with receipts for another lock
replications: 1
attack:
  id: L21
  attacker: a consumer with a changed program
  idea: The consumer writes the lock and the receipts, and their signatures are genuine.
  defence: A provider checks the lock against its offer, and each receipt against the lock.
  happened:
    - {metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-offered-rate, without: offered-rate}
    - {variant: without-receipt-names-lock, without: receipt-names-lock}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: false-payments
    title: Pay at one's own price, or with receipts for another lock
    world: {nodes: 2}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [rent, withhold]
    bound: {per_session: 0.11 cr}
    flaws: [offered-rate, receipt-names-lock]
variants:
  - name: own-price
    set:
      workload.moves: &own-price
        - {type: rent, at: 3 min, name: sale, by: thief, to: node_1, amount: 12 cr, for: 10 min, rate: 0.001 cr}
  - {name: without-offered-rate, set: {workload.moves: *own-price, workload.without: [offered-rate]}}
  - name: other-lock
    set:
      workload.moves: &other-lock
        - {type: rent, at: 3 min, name: first, by: thief, to: node_1, amount: 12 cr, for: 3 min}
        - {type: rent, at: 7 min, name: sale, by: thief, after: first, to: node_1, amount: 12 cr, for: 15 min}
        - {type: withhold, at: 11 min, lock: sale, instead: previous-lock}
  - {name: without-receipt-names-lock, set: {workload.moves: *other-lock, workload.without: [receipt-names-lock]}}
