# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l33-late-sign-offs
title: Undo a forced term with sign-offs that come late
replications: 2
attack:
  id: L33
  attacker: a member that is proposed as a witness, and delays gossip
  idea: The owner gives up waiting, and forces a term without it. The late sign-offs would seat it after all, and its silence would stop all firmness.
  defence: A forced term outranks one that gets its sign-offs late.
  happened:
    - {metric: plan.forced_terms, over: every, at_least: 1}
    - {metric: plan.failed, over: every, at_most: 0}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
    - {metric: plan.waiting, over: every, at_most: 0}
  controls:
    - {variant: without-forced-first, without: forced-first}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: late-sign-offs
    title: Undo a forced term with sign-offs that come late
    world: {nodes: 4}
    ledger: {witnesses: [node_1, node_2, node_3], admitted: [liar]}
    means:
      accounts: [{name: liar}]
      moves: [delay, appoint, spend]
    bound: {per_session: 0.11 cr}
    flaws: [forced-first]
variants:
  - name: impatient-owner
    set:
      workload.moves: &impatient-owner
        - {type: delay, at: 1 min, lag: 20 min}
        # Without the defence the higher id wins, and that of this term is higher than the forced one's.
        - {type: appoint, at: 5 min, witnesses: [node_0, node_1, liar]}
        - {type: appoint, at: 10 min, witnesses: [node_0, node_1, node_2], force: true}
        - {type: spend, at: 2 h, by: node_1, to: node_2, amount: 20 cr}
  - {name: without-forced-first, set: {workload.moves: *impatient-owner, workload.without: [forced-first]}}
