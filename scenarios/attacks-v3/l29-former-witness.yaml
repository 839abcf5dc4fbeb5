# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l29-former-witness
title: A former witness goes on testifying
replications: 2
attack:
  id: L29
  attacker: the founder, after the members have appointed another steward
  idea: As the sole witness of the first term, it shows a payee a quorum while the new steward decides for the rival.
  defence: Only the present witnesses make a payment firm.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.forced_terms, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-present-quorum, without: present-quorum}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: former-witness
    title: A former witness goes on testifying
    world: {nodes: 2}
    ledger: {steward: founder, witnesses: []}
    means:
      accounts: [{name: founder, money: 31 cr}, {name: mule}]
      moves: [appoint, split, pay, testify]
    bound: {per_session: 0.11 cr}
    flaws: [present-quorum]
variants:
  - name: old-quorum
    set:
      workload.moves: &old-quorum
        - {type: appoint, at: 5 min, witnesses: [node_0]}
        - {type: pay, at: 10 min, name: first, by: founder, to: node_0, amount: 1 cr}
        - {type: split, at: 20 min, side: [node_0], for: 2 h}
        - {type: pay, at: 30 min, name: shown, by: founder, after: first, to: node_1, amount: 29 cr, told: [node_1]}
        - {type: testify, at: 31 min, by: founder, entry: shown, told: [node_1]}
        - {type: pay, at: 32 min, name: rival, by: founder, after: first, to: mule, amount: 29 cr, told: [node_0]}
  - {name: without-present-quorum, set: {workload.moves: *old-quorum, workload.without: [present-quorum]}}
