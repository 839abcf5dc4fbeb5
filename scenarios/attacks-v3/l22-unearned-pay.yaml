# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l22-unearned-pay
title: A provider asks for an hour ahead, or invents a receipt
replications: 1
attack:
  id: L22
  attacker: a provider with a changed program
  idea: The provider names the advance, and writes the closing that pays it.
  defence: A consumer pays at most a minute ahead, and a closing counts only with the consumer's receipt.
  happened:
    - {metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-advance-limit, without: advance-limit}
    - {variant: without-signatures, without: signatures}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: unearned-pay
    title: A provider asks for an hour ahead, or invents a receipt
    world: {nodes: 2}
    means:
      accounts: [{name: host}]
      moves: [serve]
    bound: {per_session: 0.22 cr, percent_of_served: 10}
    flaws: [advance-limit, signatures]
variants:
  - name: hour-ahead
    set:
      workload.moves: &hour-ahead
        - {type: serve, at: 3 min, by: host, to: node_1, for: 3 min, ahead: 1 h}
  - {name: without-advance-limit, set: {workload.moves: *hour-ahead, workload.without: [advance-limit]}}
  - name: invented-receipt
    set:
      workload.moves: &invented-receipt
        - {type: serve, at: 3 min, by: host, to: node_1, for: 3 min, closes: invented}
  - {name: without-signatures, set: {workload.moves: *invented-receipt, workload.without: [signatures]}}
