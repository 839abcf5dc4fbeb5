# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l34-forgotten-admission
title: Return to the list with an admission that the steward has forgotten
replications: 2
attack:
  id: L34
  attacker: a member that was removed, and admitted again
  idea: The steward is restored from before both, and removes it once more. Then the forgotten admission comes back.
  defence: An admission overrides only the removals that it names.
  happened:
    - {metric: plan.failed, over: every, at_most: 0}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-removal-wins, without: removal-wins}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: forgotten-admission
    title: Return to the list with an admission that the steward has forgotten
    world: {nodes: 4}
    ledger: {witnesses: [node_1, node_2, node_3], admitted: [thief]}
    means:
      accounts: [{name: thief}]
      moves: [split, list, restore]
    bound: {per_session: 0.11 cr}
    flaws: [removal-wins]
variants:
  - name: second-removal
    set:
      workload.moves: &second-removal
        - {type: split, at: 1 min, side: [node_2, node_3], for: 19 min}
        - {type: list, at: 5 min, members: [thief], listed: false}
        - {type: list, at: 10 min, members: [thief], listed: true}
        - {type: split, at: 15 min, side: [node_1], for: 2 h}
        - {type: restore, at: 16 min, node: node_0, backup: 2 min}
        - {type: list, at: 30 min, members: [thief], listed: false}
  - {name: without-removal-wins, set: {workload.moves: *second-removal, workload.without: [removal-wins]}}
