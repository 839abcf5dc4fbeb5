# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l31-forked-term
title: A former steward takes its office back
replications: 2
attack:
  id: L31
  attacker: the founder, after it has handed over
  idea: It forks its last term with a forced one, and its accomplice pins all that it has signed since.
  defence: Each member signs a follow for the handover, and starts its path there.
  happened:
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-follow, without: follow}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: forked-term
    title: A former steward takes its office back
    world: {nodes: 4}
    ledger: {steward: founder, witnesses: [node_0, node_1, node_2], admitted: [mule]}
    means:
      accounts: [{name: founder, money: 31 cr}, {name: mule}]
      moves: [propose, pay, admit]
    bound: {per_session: 0.11 cr}
    flaws: [follow]
variants:
  - name: second-handover
    set:
      workload.moves: &second-handover
        - {type: propose, at: 5 min, by: founder, witnesses: [node_0, node_1, node_2, node_3]}
        - {type: pay, at: 30 min, name: shown, by: founder, to: node_1, amount: 30 cr}
        - {type: admit, at: 1 h, by: founder, to: mule, amount: 50 cr}
        - {type: propose, at: 2 h, by: founder, witnesses: [mule], force: true}
  - {name: without-follow, set: {workload.moves: *second-handover, workload.without: [follow]}}
