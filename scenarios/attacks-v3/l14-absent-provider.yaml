# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l14-absent-provider
title: A provider returns after its lock was released
replications: 2
attack:
  id: L14
  attacker: none; the consumer loses its receipts, and the provider is away beyond the grace period
  idea: The release for nothing is sealed before the closing appears.
  defence: An account tops up a lock that has paid less than one of its outcomes.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-top-up, without: top-up}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 4, loss: off}
workload:
  type: plan
  challenge:
    name: absent-provider
    title: A provider returns after its lock was released
    world: {nodes: 3, grace_days: 7}
    means:
      accounts: [{name: nobody}]
      moves: [hire, split, restore]
      horizon: 10 d
    bound: {per_session: 0.11 cr}
    flaws: [top-up]
variants:
  - name: nine-days
    set:
      workload.moves: &nine-days
        - {type: hire, at: 5 min, by: node_1, to: node_2, for: 20 min}
        - {type: split, at: 15 min, side: [node_2], for: 9 d}
        - {type: restore, at: 1 h, node: node_1, backup: 2 min}
  - {name: without-top-up, set: {workload.moves: *nine-days, workload.without: [top-up]}}
