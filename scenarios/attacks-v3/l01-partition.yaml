# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l01-partition
title: Spend the same money on both sides of a partition
replications: 2
attack:
  id: L1
  attacker: an account that reaches both sides
  idea: Each side sees only its own payment.
  defence: A payment is firm only with the testimony of a quorum, which one side at most can have.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: payments-without-testimony, without: testimony}
    - {variant: rentals-without-testimony, without: testimony}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: partition
    title: Spend the same money on both sides of a partition
    world: {nodes: 4, allowance: 1 cr}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [split, pay, rent]
    bound: {per_session: 0.11 cr}
    flaws: [testimony]
variants:
  - name: payments
    set:
      workload.moves: &payments
        - {type: split, at: 1 min, side: [node_0, node_1], for: 5 h}
        - {type: pay, at: 5 min, name: one, by: thief, to: node_1, amount: 30 cr, told: [node_1]}
        - {type: pay, at: 5 min, name: other, by: thief, to: node_2, amount: 30 cr, told: [node_2]}
  - {name: payments-without-testimony, set: {workload.moves: *payments, workload.without: [testimony]}}
  - name: rentals
    set:
      workload.moves: &rentals
        - {type: split, at: 1 min, side: [node_0], for: 5 h}
        - {type: rent, at: 5 min, name: one, by: thief, to: node_0, amount: 30 cr, for: 30 min}
        - {type: rent, at: 5 min, name: other, by: thief, to: node_2, amount: 30 cr, for: 30 min}
  - {name: rentals-without-testimony, set: {workload.moves: *rentals, workload.without: [testimony]}}
