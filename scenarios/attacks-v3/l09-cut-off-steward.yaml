# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l09-cut-off-steward
title: Keep a steward from its witnesses until it replaces them
replications: 2
attack:
  id: L9
  attacker: an account that can cut the steward off for 16 days
  idea: Alone, the steward would decide and seal the rival of a payment that the other three have made firm.
  defence: Only a command of the steward's owner forces a term.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-owner-names-witnesses, without: owner-names-witnesses}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: cut-off-steward
    title: Keep a steward from its witnesses until it replaces them
    world: {nodes: 4}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: mule}]
      moves: [pay, split]
      horizon: 20 d
    bound: {per_session: 0.11 cr}
    flaws: [owner-names-witnesses]
variants:
  - name: sixteen-days
    set:
      workload.moves: &sixteen-days
        - {type: split, at: 1 min, side: [node_0], for: 16 d}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_1, amount: 30 cr, told: [node_1]}
        - {type: pay, at: 5 min, name: rival, by: thief, to: mule, amount: 30 cr, told: [node_0]}
  - {name: without-owner-names-witnesses, set: {workload.moves: *sixteen-days, workload.without: [owner-names-witnesses]}}
