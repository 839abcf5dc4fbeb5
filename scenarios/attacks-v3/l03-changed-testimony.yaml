# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l03-changed-testimony
title: Turn the witnesses after a payment is firm
replications: 2
attack:
  id: L3
  attacker: an account, and one witness of four
  idea: The liar completes a quorum for the payee, and then backs a rival that wins the tie.
  defence: Testimony is signed and stays, and an honest witness testifies once in a slot.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-lasting-testimony, without: lasting-testimony}
    - {variant: without-testify-once, without: testify-once}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 4, loss: off}
workload:
  type: plan
  challenge:
    name: changed-testimony
    title: Turn the witnesses after a payment is firm
    world: {nodes: 3}
    ledger: {witnesses: [node_1, node_2, liar]}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: liar}]
      moves: [split, pay, testify, show]
    bound: {per_session: 0.11 cr}
    flaws: [lasting-testimony, testify-once]
variants:
  - name: liar-takes-it-back
    set:
      workload.moves: &liar-takes-it-back
        - {type: split, at: 1 min, side: [node_0], for: 5 h}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_2, amount: 30 cr, told: [node_2]}
        - {type: testify, at: 6 min, by: liar, entry: shown, told: [node_2]}
        - {type: pay, at: 10 min, name: rival, by: thief, to: liar, amount: 30 cr}
        - {type: testify, at: 11 min, by: liar, entry: rival}
  - {name: without-lasting-testimony, set: {workload.moves: *liar-takes-it-back, workload.without: [lasting-testimony]}}
  - name: honest-witness-follows
    set:
      workload.moves: &honest-witness-follows
        - {type: split, at: 1 min, side: [node_0], for: 1 h}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_2, amount: 30 cr, told: [node_2]}
        # Only the payee gets the third testimony, so node_1 will see a tie.
        - {type: split, at: 6 min, side: [node_2], for: 5 h}
        - {type: testify, at: 7 min, by: liar, entry: shown, told: [node_2]}
        - {type: pay, at: 10 min, name: rival, by: thief, to: liar, amount: 30 cr, told: [node_0]}
        - {type: testify, at: 11 min, by: liar, entry: rival, told: [node_0]}
  - {name: without-testify-once, set: {workload.moves: *honest-witness-follows, workload.without: [testify-once]}}
