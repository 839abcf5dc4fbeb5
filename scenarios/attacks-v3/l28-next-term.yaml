# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l28-next-term
title: Have the next witnesses decide for the rival
replications: 2
attack:
  id: L28
  attacker: an account, and one witness of four
  idea: The steward has testified for the rival, and becomes the only witness before it has sealed the payment.
  defence: A testimony counts in its own term, a former quorum outranks it, and new witnesses abstain where former ones may have decided.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-old-quorum-ranks, without: old-quorum-ranks}
    - {variant: without-vote-names-term, without: vote-names-term}
    - {variant: without-carry-over, without: carry-over}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: next-term
    title: Have the next witnesses decide for the rival
    world: {nodes: 4}
    ledger: {witnesses: [node_1, node_2, liar]}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: liar}]
      moves: [split, pay, testify, appoint]
    bound: {per_session: 0.11 cr}
    flaws: [old-quorum-ranks, vote-names-term, carry-over]
variants:
  - name: known-quorum
    set:
      workload.moves: &known-quorum
        - {type: pay, at: 1 min, name: first, by: thief, to: node_1, amount: 1 cr}
        - {type: split, at: 2 min, side: [node_0], for: 1 h}
        - {type: pay, at: 15 min, name: shown, by: thief, after: first, to: node_3, amount: 29 cr, told: [node_3]}
        - {type: testify, at: 16 min, by: liar, entry: shown, told: [node_3]}
        - {type: pay, at: 16 min, name: rival, by: thief, after: first, to: liar, amount: 29 cr, told: [node_0]}
        - {type: appoint, at: 20 min, witnesses: [node_0]}
  - {name: without-old-quorum-ranks, set: {workload.moves: *known-quorum, workload.without: [old-quorum-ranks]}}
  - {name: without-vote-names-term, set: {workload.moves: *known-quorum, workload.without: [vote-names-term]}}
  - name: secret-quorum
    set:
      workload.moves: &secret-quorum
        - {type: split, at: 1 min, side: [node_0], for: 1 h}
        - {type: pay, at: 5 min, name: shown, by: thief, to: node_3, amount: 30 cr, told: [node_3]}
        - {type: pay, at: 6 min, name: rival, by: thief, to: liar, amount: 30 cr, told: [node_0]}
        - {type: split, at: 20 min, side: [node_3], for: 5 h}
        - {type: testify, at: 25 min, by: liar, entry: shown, told: [node_3]}
        - {type: appoint, at: 2 h, witnesses: [node_0]}
  - {name: without-carry-over, set: {workload.moves: *secret-quorum, workload.without: [carry-over]}}
