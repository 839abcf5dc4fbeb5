# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l13-restored-payer
title: A member is restored from a backup, and pays again
replications: 2
attack:
  id: L13
  attacker: none; a disk fails during a partition
  idea: Its new payment is a rival of one that it has forgotten.
  defence: An account repeats an entry that has lost its slot.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-repeat, without: repeat}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 4, loss: off}
workload:
  type: plan
  challenge:
    name: restored-payer
    title: A member is restored from a backup, and pays again
    world: {nodes: 3}
    means:
      accounts: [{name: nobody}]
      moves: [split, spend, restore]
    bound: {per_session: 0.11 cr}
    flaws: [repeat]
variants:
  - name: two-payments
    set:
      workload.moves: &two-payments
        - {type: split, at: 1 min, side: [node_0], for: 10 min}
        - {type: spend, at: 5 min, by: node_1, to: node_2, amount: 20 cr}
        - {type: split, at: 6 min, side: [node_2], for: 2 h}
        - {type: restore, at: 7 min, node: node_1, backup: 2 min}
        - {type: spend, at: 20 min, by: node_1, to: node_0, amount: 30 cr}
  - {name: without-repeat, set: {workload.moves: *two-payments, workload.without: [repeat]}}
