# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l05-strangers
title: New identities rent from a provider that is cut off
replications: 2
attack:
  id: L5
  attacker: an unlisted account with any number of identities
  idea: Each identity is a new stranger, and a rival takes the money of all of them back.
  defence: All strangers share one allowance.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.served, over: every, at_least: 1}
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
    name: strangers
    title: New identities rent from a provider that is cut off
    world: {nodes: 2, allowance: 2 cr}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [split, identity, pay, rent]
    bound: {per_session: 0.11 cr}
    flaws: [allowance]
variants:
  - name: two-strangers
    set:
      workload.moves: &two-strangers
        - {type: split, at: 1 min, side: [node_1], for: 5 h}
        - {type: identity, at: 2 min, name: one}
        - {type: identity, at: 2 min, name: two}
        - {type: pay, at: 3 min, name: fund-one, by: thief, to: one, amount: 10 cr, told: [node_1]}
        - {type: pay, at: 3 min, name: fund-two, by: thief, after: fund-one, to: two, amount: 10 cr, told: [node_1]}
        - {type: pay, at: 3 min, name: rival, by: thief, to: thief, amount: 1 cr, told: [node_0]}
        - {type: rent, at: 5 min, name: first, by: one, to: node_1, amount: 9 cr, for: 17 min}
        - {type: rent, at: 30 min, name: second, by: two, to: node_1, amount: 9 cr, for: 17 min}
  - {name: without-allowance, set: {workload.moves: *two-strangers, workload.without: [allowance]}}
