# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l26-more-witnesses
title: Outvote a firm payment with the witnesses that a cut-off steward adds
replications: 2
attack:
  id: L26
  attacker: an account that reaches both sides of a partition
  idea: Three new witnesses join the steward, which has only the rival. Among seven they split the slot, and among four they win it.
  defence: A term begins only when over two thirds of the former witnesses have signed off for it.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
    - {metric: plan.waiting, over: every, at_most: 0}
  controls:
    - {variant: seven-without-sign-off, without: sign-off}
    - {variant: without-sign-off, without: sign-off}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 8, loss: off}
workload:
  type: plan
  challenge:
    name: more-witnesses
    title: Outvote a firm payment with the witnesses that a cut-off steward adds
    world: {nodes: 7}
    ledger: {witnesses: [node_1, node_2, node_3]}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: mule}]
      moves: [split, pay, appoint]
    bound: {per_session: 0.11 cr}
    flaws: [sign-off]
variants:
  - name: seven-witnesses
    set:
      workload.moves: &seven-witnesses
        - {type: split, at: 1 min, side: [node_1, node_2, node_3], for: 1 h}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_1, amount: 30 cr, told: [node_1]}
        - {type: pay, at: 6 min, name: rival, by: thief, to: mule, amount: 30 cr, told: [node_0]}
        - {type: appoint, at: 20 min, witnesses: [node_0, node_1, node_2, node_3, node_4, node_5, node_6]}
  - {name: seven-without-sign-off, set: {workload.moves: *seven-witnesses, workload.without: [sign-off]}}
  - name: other-witnesses
    set:
      workload.moves: &other-witnesses
        - {type: split, at: 1 min, side: [node_1, node_2, node_3], for: 1 h}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_1, amount: 30 cr, told: [node_1]}
        - {type: pay, at: 6 min, name: rival, by: thief, to: mule, amount: 30 cr, told: [node_0]}
        - {type: appoint, at: 20 min, witnesses: [node_0, node_4, node_5, node_6]}
  - {name: without-sign-off, set: {workload.moves: *other-witnesses, workload.without: [sign-off]}}
