# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l23-lost-lock
title: Stay on a VM whose lock has lost its slot
replications: 1
attack:
  id: L23
  attacker: a stranger that can cut a provider off for a few minutes
  idea: The receipts go on, but a rival has taken the money that they would pay.
  defence: The VM pauses as soon as its lock no longer counts.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.served, over: every, at_least: 0.1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
    - {id: stops-before-the-allowance-ends, metric: plan.served, over: every, at_most: 0.7}
  controls:
    - {variant: without-stop-on-conflict, without: stop-on-conflict}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: lost-lock
    title: Stay on a VM whose lock has lost its slot
    world: {nodes: 2, allowance: 1 cr}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [split, pay, rent]
    bound: {per_session: 0.11 cr}
    flaws: [stop-on-conflict]
variants:
  - name: rival-arrives
    set:
      workload.moves: &rival-arrives
        - {type: split, at: 1 min, side: [node_1], for: 8 min}
        - {type: pay, at: 2 min, name: rival, by: thief, to: thief, amount: 1 cr, told: [node_0]}
        - {type: rent, at: 3 min, name: sale, by: thief, to: node_1, amount: 30 cr, for: 22 min}
  - {name: without-stop-on-conflict, set: {workload.moves: *rival-arrives, workload.without: [stop-on-conflict]}}
