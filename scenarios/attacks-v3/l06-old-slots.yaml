# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l06-old-slots
title: A later steward forks old slots
replications: 2
attack:
  id: L6
  attacker: an account that becomes steward and witness
  idea: It seals a rival of a payment that was firm under its predecessor.
  defence: A steward seals what is decided before it hands over, and the earlier seal wins.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-seal, without: seal}
    - {variant: seals-only-without-seal, without: seal}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: old-slots
    title: A later steward forks old slots
    world: {nodes: 2}
    ledger: {admitted: [thief]}
    means:
      accounts: [{name: thief, money: 31 cr}, {name: mule}]
      moves: [pay, appoint, testify, seal]
    bound: {per_session: 0.11 cr}
    flaws: [seal]
variants:
  - name: takeover
    set:
      workload.moves: &takeover
        - {type: pay, at: 5 min, name: first, by: thief, to: node_1, amount: 10 cr}
        # The daily seal is not due, so only the handover seals this one.
        - {type: pay, at: 30 min, name: second, by: thief, after: first, to: node_1, amount: 20 cr}
        - {type: appoint, at: 1 h, witnesses: [thief]}
        - {type: pay, at: 2 h, name: rival-of-second, by: thief, after: first, to: mule, amount: 20 cr}
        - {type: seal, at: 2 h, by: thief, entry: rival-of-second}
        - {type: pay, at: 3 h, name: rival-of-first, by: thief, to: mule, amount: 30 cr}
        - {type: testify, at: 3 h, by: thief, entry: rival-of-first}
        - {type: seal, at: 3 h, by: thief, entry: rival-of-first}
  - {name: without-seal, set: {workload.moves: *takeover, workload.without: [seal]}}
  - name: seals-only
    set:
      workload.moves: &seals-only
        - {type: pay, at: 5 min, name: first, by: thief, to: node_1, amount: 30 cr}
        - {type: appoint, at: 1 h, witnesses: [thief]}
        - {type: pay, at: 2 h, name: rival, by: thief, to: mule, amount: 30 cr}
        - {type: seal, at: 2 h, by: thief, entry: rival}
  - {name: seals-only-without-seal, set: {workload.moves: *seals-only, workload.without: [seal]}}
