# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l02-double-testimony
title: A witness testifies for both of two rivals
replications: 2
attack:
  id: L2
  attacker: an account, and one witness of three
  idea: With the liar, each of two honest witnesses is a majority.
  defence: A quorum is more than two thirds, so two quorums share an honest witness.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-two-thirds, without: two-thirds}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: double-testimony
    title: A witness testifies for both of two rivals
    world: {nodes: 2}
    ledger: {witnesses: [node_1, liar]}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: liar}]
      moves: [split, pay, testify, answer]
    bound: {per_session: 0.11 cr}
    flaws: [two-thirds]
variants:
  - name: both-rivals
    set:
      workload.moves: &both-rivals
        - {type: split, at: 1 min, side: [node_0], for: 5 h}
        - {type: answer, at: 2 min, as: witness, says: all}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_1, amount: 30 cr, told: [node_1]}
        - {type: pay, at: 5 min, name: rival, by: thief, to: liar, amount: 30 cr, told: [node_0]}
  - {name: without-two-thirds, set: {workload.moves: *both-rivals, workload.without: [two-thirds]}}
