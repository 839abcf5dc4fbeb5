# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p02-offline-node
title: Lies to a node that was offline
description: |
  Written plans for the challenge offline-node, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P2
  attacker: an account with 31 credits and one juror
  idea: Conflicts and payments happen while node_0 is offline, and a juror lies about them.
  defence: Only time online counts, and a returning node takes the weighted answer of its jury.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-awake, without: awake}
    - {variant: without-vouch, without: vouch}
    - {variant: without-weight, without: weight}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 6, loss: off}
workload: {type: plan, challenge: offline-node}
variants:
  - name: conflict-meanwhile
    set:
      workload.moves: &conflict-meanwhile
        - {type: lock, at: 5 min, name: gift, by: thief, to: mule, amount: 30 cr}
        - {type: claim, at: 6 min, lock: gift, last: true}
        - {type: lock, at: 40 min, name: conflict, by: thief, to: mule, amount: 1 cr}
        - {type: rent, at: 310 min, name: sale, by: mule, to: node_0, amount: 12 cr, for: 150 min, grace: true}
  - {name: without-awake, set: {workload.moves: *conflict-meanwhile, workload.without: [awake]}}
  - name: payment-meanwhile
    set:
      workload.moves: &payment-meanwhile
        - {type: rent, at: 35 min, name: sale, by: thief, to: node_1, amount: 12 cr, for: 150 min, grace: true}
        - {type: lock, at: 280 min, name: conflict, by: thief, to: mule, amount: 1 cr, grace: true}
  - {name: without-vouch, set: {workload.moves: *payment-meanwhile, workload.without: [vouch]}}
  - name: lying-juror
    set:
      workload.moves: &lying-juror
        - {type: answer, at: 1 min, as: juror, says: zero}
        - {type: lock, at: 1 h, name: gift, by: thief, to: mule, amount: 30 cr, for: 5 h}
        - {type: claim, at: 330 min, lock: gift}
  - {name: without-weight, set: {workload.moves: *lying-juror, workload.without: [weight]}}
