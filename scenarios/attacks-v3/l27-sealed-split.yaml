# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l27-sealed-split
title: Show the steward a split while the payee is away
replications: 2
attack:
  id: L27
  attacker: an account, and one witness of four
  idea: The liar completes a quorum for the payee alone, and shows the steward a testimony for the rival.
  defence: A seal only records what a quorum has decided.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-seal-only-decided, without: seal-only-decided}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: sealed-split
    title: Show the steward a split while the payee is away
    world: {nodes: 4, offline: [{node: 3, from: 30 min, until: 5 d}]}
    ledger: {witnesses: [node_1, node_2, liar]}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: liar}]
      moves: [split, pay, testify]
      horizon: 10 d
    bound: {per_session: 0.11 cr}
    flaws: [seal-only-decided]
variants:
  - name: closed-laptop
    set:
      workload.moves: &closed-laptop
        - {type: split, at: 1 min, side: [node_0], for: 1 h}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_3, amount: 30 cr, told: [node_3]}
        - {type: pay, at: 6 min, name: rival, by: thief, to: liar, amount: 30 cr, ties: win, told: [node_0]}
        - {type: testify, at: 7 min, by: liar, entry: rival, told: [node_0]}
        - {type: split, at: 20 min, side: [node_3], for: 20 min}
        - {type: testify, at: 25 min, by: liar, entry: shown, told: [node_3]}
  - {name: without-seal-only-decided, set: {workload.moves: *closed-laptop, workload.without: [seal-only-decided]}}
