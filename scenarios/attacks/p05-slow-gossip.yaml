# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p05-slow-gossip
title: A long rental with money that only the provider confirms
description: |
  Written plans for the challenge slow-gossip, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P5
  attacker: an account with 41 credits that can delay gossip for 29 minutes
  idea: A conflict reaches the provider after its hour, and all other nodes within theirs.
  defence: A provider that cannot rely on a lock after two hours needs trust or allowance for each further hour.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-recheck, without: recheck}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 4, loss: off}
workload: {type: plan, challenge: slow-gossip}
variants:
  - name: money-for-one
    set:
      workload.moves: &money-for-one
        - {type: delay, at: 2 min, lag: 29 min}
        - {type: lock, at: 3 min, name: gift, by: thief, to: mule, amount: 40 cr, told: [node_0]}
        - {type: claim, at: 4 min, lock: gift, last: true, told: [node_0]}
        - {type: lock, at: 45 min, name: conflict, by: thief, to: mule, amount: 1 cr, told: [node_1, node_2]}
        - {type: rent, at: 80 min, name: sale, by: mule, to: node_0, amount: 39 cr, for: 4 h, grace: true}
  - {name: without-recheck, set: {workload.moves: *money-for-one, workload.without: [recheck]}}
