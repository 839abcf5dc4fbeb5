# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l30-secret-admission
title: Pay with a grant that the next steward never sees
replications: 2
attack:
  id: L30
  attacker: the steward, shortly before the members replace it
  idea: Only the payee gets the admission, so the appointment cancels it.
  defence: A grant is firm only when the witnesses have decided it.
  happened:
    - {metric: plan.failed, over: every, at_most: 0}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-witnessed-admissions, without: witnessed-admissions}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: secret-admission
    title: Pay with a grant that the next steward never sees
    world: {nodes: 4}
    ledger: {steward: founder, witnesses: [node_0, node_1, node_2], admitted: [mule]}
    means:
      accounts: [{name: founder, money: 31 cr}, {name: mule}]
      moves: [split, pay, admit, appoint]
    bound: {per_session: 0.11 cr}
    flaws: [witnessed-admissions]
variants:
  - name: cancelled-grant
    set:
      workload.moves: &cancelled-grant
        - {type: pay, at: 1 min, name: shown, by: mule, to: node_3, amount: 30 cr}
        - {type: split, at: 5 min, side: [node_3], for: 2 h}
        - {type: admit, at: 10 min, by: founder, to: mule, amount: 31 cr, told: [node_3]}
        - {type: appoint, at: 20 min, witnesses: [node_0, node_1, node_2, node_3]}
  - {name: without-witnessed-admissions, set: {workload.moves: *cancelled-grant, workload.without: [witnessed-admissions]}}
