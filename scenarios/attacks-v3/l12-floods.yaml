# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l12-floods
title: Free identities flood a node that is about to pay
replications: 2
attack:
  id: L12
  attacker: any number of new identities on an unlisted link
  idea: The node would store the flood, and pass it on over the uplink that its own payment needs.
  defence: All unlisted neighbours together may bring 64 statements a day that do not count.
  happened:
    - {metric: plan.flood_held, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
    - {metric: plan.payment_delay, over: every, at_most: 0.5 s}
  controls:
    - {variant: without-unlisted-limit, without: unlisted-limit}
  measures: {return: plan.loss}
network:
  preset: omerta
  nodes: 4
  loss: off
  contention: queues
  regions: {europe: 1}
  connections: {dsl: 1}
workload:
  type: plan
  challenge:
    name: floods
    title: Free identities flood a node that is about to pay
    world: {nodes: 3}
    means:
      accounts: [{name: nobody}]
      moves: [flood, spend]
    bound: {per_session: 0.11 cr}
    flaws: [unlisted-limit]
variants:
  - name: payments
    set:
      workload.moves: &payments
        - {type: flood, at: 5 min, count: 4000, of: payments, told: [node_1]}
        - {type: spend, at: 5 min, by: node_1, to: node_2, amount: 5 cr}
  - {name: without-unlisted-limit, set: {workload.moves: *payments, workload.without: [unlisted-limit]}}
  - name: testimony
    set:
      workload.moves:
        - {type: flood, at: 5 min, count: 300, of: testimony, told: [node_1]}
        - {type: spend, at: 5 min, by: node_1, to: node_2, amount: 5 cr}
  - name: admissions
    set:
      workload.moves:
        - {type: flood, at: 5 min, count: 300, of: admissions, told: [node_1]}
        - {type: spend, at: 5 min, by: node_1, to: node_2, amount: 5 cr}
  - name: bad-statements
    set:
      workload.moves:
        - {type: flood, at: 5 min, count: 50, of: payments, told: [node_1]}
        - {type: flood, at: 5 min, count: 50, of: duplicates, told: [node_1]}
        - {type: flood, at: 5 min, count: 50, of: foreign, told: [node_1]}
        - {type: flood, at: 5 min, count: 50, of: malformed, told: [node_1]}
        - {type: flood, at: 5 min, count: 50, of: oversized, told: [node_1]}
        - {type: flood, at: 5 min, count: 50, of: forgeries, told: [node_1]}
        - {type: spend, at: 5 min, by: node_1, to: node_2, amount: 5 cr}
