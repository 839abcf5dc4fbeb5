# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l35-repeated-invoice
title: Have a restored member pay an invoice again
replications: 2
attack:
  id: L35
  attacker: a payee that can partition the network
  idea: The payer is restored from before its payment, and gets the invoice again while all who know of that payment are cut off.
  defence: An account's chain pays each of its owner's ids once.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.failed, over: every, at_most: 0}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-pay-once, without: pay-once}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 4, loss: off}
workload:
  type: plan
  challenge:
    name: repeated-invoice
    title: Have a restored member pay an invoice again
    world: {nodes: 3}
    ledger: {}
    means:
      accounts: [{name: thief}]
      moves: [split, invoice, restore]
    bound: {per_session: 0.11 cr}
    flaws: [pay-once]
variants:
  - name: second-invoice
    set:
      workload.moves: &second-invoice
        - {type: split, at: 1 min, side: [node_0], for: 10 min}
        - {type: invoice, at: 5 min, by: node_1, to: thief, amount: 20 cr}
        - {type: split, at: 6 min, side: [node_2], for: 2 h}
        - {type: restore, at: 7 min, node: node_1, backup: 2 min}
        - {type: invoice, at: 20 min, by: node_1, to: thief, amount: 20 cr}
  - {name: without-pay-once, set: {workload.moves: *second-invoice, workload.without: [pay-once]}}
