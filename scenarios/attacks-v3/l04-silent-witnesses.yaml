# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l04-silent-witnesses
title: A listed member rents while the witnesses are silent
replications: 2
attack:
  id: L4
  attacker: a listed account, and two witnesses of three
  idea: Nothing becomes firm during the rental. Afterwards the witnesses back a rival of its lock.
  defence: A provider serves a lock that is not firm only within its trust in a member and its allowance.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.served, over: every, at_least: 6}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-allowance, without: allowance}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: silent-witnesses
    title: A listed member rents while the witnesses are silent
    world: {nodes: 2, allowance: 1 cr}
    ledger: {witnesses: [ally-1, ally-2], admitted: [thief], member_trust: 1 h}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: ally-1}, {name: ally-2}]
      moves: [rent, pay, testify]
    bound: {per_session: 0.11 cr}
    flaws: [allowance]
variants:
  - name: silent-then-lying
    set:
      workload.moves: &silent-then-lying
        - {type: rent, at: 5 min, name: sale, by: thief, to: node_1, amount: 30 cr, for: 90 min}
        - {type: pay, at: 2 h, name: rival, by: thief, to: ally-1, amount: 30 cr}
        - {type: testify, at: 2 h, by: ally-1, entry: rival}
        - {type: testify, at: 2 h, by: ally-2, entry: rival}
  - {name: without-allowance, set: {workload.moves: *silent-then-lying, workload.without: [allowance]}}
