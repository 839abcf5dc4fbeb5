# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l16-unpaid-vm
title: Use a VM without signing receipts
replications: 2
attack:
  id: L16
  attacker: a consumer with a firm lock
  idea: A lock pays only what a receipt says.
  defence: The VM pauses after one unpaid minute.
  happened:
    - {metric: plan.served, over: every, at_least: 0.4}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-pause, without: pause}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: unpaid-vm
    title: Use a VM without signing receipts
    world: {nodes: 2}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [rent, withhold]
    bound: {per_session: 0.11 cr}
    flaws: [pause]
variants:
  - name: no-receipts
    set:
      workload.moves: &no-receipts
        - {type: rent, at: 3 min, name: sale, by: thief, to: node_1, amount: 12 cr, for: 20 min}
        - {type: withhold, at: 10 min, lock: sale}
  - {name: without-pause, set: {workload.moves: *no-receipts, workload.without: [pause]}}
