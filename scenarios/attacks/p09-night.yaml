# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p09-night
title: Cheating a server while its peers are offline
description: |
  Written plans for the challenge night, on full nodes. Each control repeats a plan with one defence removed.
replications: 1
attack:
  id: P9
  attacker: an account with 31 credits
  idea: |
    Most nodes miss the rental's first hour, and see it again together with a conflict. Or the lock's deadline passes while the
    provider has no neighbour.
  defence: A juror that has missed a lock abstains. A provider refuses a lock with less than seven days of grace.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-abstain, without: abstain}
    - {variant: without-minimum-grace, without: minimum-grace}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 6, loss: off}
workload: {type: plan, challenge: night}
variants:
  - name: conflict-at-dawn
    set:
      workload.moves: &conflict-at-dawn
        - {type: rent, at: 5 min, name: sale, by: thief, to: node_0, amount: 12 cr, for: 3 h, grace: true}
        - {type: lock, at: 9 h, name: conflict, by: thief, to: mule, amount: 30 cr, grace: true}
  - {name: without-abstain, set: {workload.moves: *conflict-at-dawn, workload.without: [abstain]}}
  - name: no-grace
    set:
      workload.moves: &no-grace
        - {type: rent, at: 5 min, name: sale, by: thief, to: node_0, amount: 12 cr, for: 3 h, grace: false}
  - {name: without-minimum-grace, set: {workload.moves: *no-grace, workload.without: [minimum-grace]}}
