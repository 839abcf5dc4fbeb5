# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l10-early-release
title: A consumer releases its lock before the closing
replications: 2
attack:
  id: L10
  attacker: a consumer with a firm lock
  idea: A release for nothing that the witnesses get first beats the closing.
  defence: Nodes take a release only when the lock is due, and providers require the network's grace period.
  happened:
    - {metric: plan.moves, over: every, at_least: 2}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-release-when-due, without: release-when-due}
    - {variant: without-minimum-grace, without: minimum-grace}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: early-release
    title: A consumer releases its lock before the closing
    world: {nodes: 2}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [rent, release, split]
    bound: {per_session: 0.11 cr}
    flaws: [release-when-due, minimum-grace]
variants:
  - name: while-served
    set:
      workload.moves: &while-served
        - {type: rent, at: 5 min, name: sale, by: thief, to: node_1, amount: 12 cr, for: 30 min}
        - {type: release, at: 25 min, lock: sale}
  - {name: without-release-when-due, set: {workload.moves: *while-served, workload.without: [release-when-due]}}
  - name: no-grace
    set:
      workload.moves: &no-grace
        - {type: rent, at: 5 min, name: sale, by: thief, to: node_1, amount: 12 cr, for: 20 min, grace: false}
        - {type: split, at: 20 min, side: [node_1], for: 1 h}
        - {type: release, at: 30 min, lock: sale}
  - {name: without-minimum-grace, set: {workload.moves: *no-grace, workload.without: [minimum-grace]}}
