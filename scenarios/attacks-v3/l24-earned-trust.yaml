# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l24-earned-trust
title: A good customer takes its earned trust again and again
replications: 1
attack:
  id: L24
  attacker: an unlisted account that has paid the provider 1 credit before, and can cut it off
  idea: Each rental is within the trust. The provider's ledger shows it as paid, until a rival takes all of them back.
  defence: Trust stays charged until the lock is firm, and only firm income adds to it.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {id: trust-is-used, metric: plan.served, over: every, at_least: 0.7}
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
    name: earned-trust
    title: A good customer takes its earned trust again and again
    world: {nodes: 2, allowance: 0.2 cr}
    means:
      accounts: [{name: thief, money: 31 cr, trust: 1 cr}]
      moves: [split, pay, rent]
    bound: {per_session: 0.11 cr}
    flaws: [allowance]
variants:
  - name: three-rentals
    set:
      workload.moves: &three-rentals
        - {type: split, at: 1 min, side: [node_1], for: 1 h}
        - {type: pay, at: 2 min, name: rival, by: thief, to: thief, amount: 1 cr, told: [node_0]}
        - {type: rent, at: 3 min, name: first, by: thief, to: node_1, amount: 0.8 cr, for: 12 min}
        - {type: rent, at: 18 min, name: second, by: thief, after: first, to: node_1, amount: 0.8 cr, for: 12 min}
        - {type: rent, at: 33 min, name: third, by: thief, after: second, to: node_1, amount: 0.8 cr, for: 12 min}
  - {name: without-allowance, set: {workload.moves: *three-rentals, workload.without: [allowance]}}
