# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l08-restored-steward
title: Show a rival to a steward that was restored from a backup
replications: 2
attack:
  id: L8
  attacker: an account that reaches the steward first
  idea: The steward has forgotten a payment that it has sealed.
  defence: A restored sole witness decides nothing until every member has answered.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-restored-steward-waits, without: restored-steward-waits}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: restored-steward
    title: Show a rival to a steward that was restored from a backup
    world: {nodes: 2}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: mule}]
      moves: [pay, split, restore]
    bound: {per_session: 0.11 cr}
    flaws: [restored-steward-waits]
variants:
  - name: forgotten-seal
    set:
      workload.moves: &forgotten-seal
        - {type: pay, at: 10 min, name: shown, by: thief, to: node_1, amount: 30 cr}
        - {type: split, at: 20 min, side: [node_0], for: 2 h}
        - {type: restore, at: 30 min, node: node_0, backup: 5 min}
        - {type: pay, at: 40 min, name: rival, by: thief, to: mule, amount: 30 cr, told: [node_0]}
  - {name: without-restored-steward-waits, set: {workload.moves: *forgotten-seal, workload.without: [restored-steward-waits]}}
