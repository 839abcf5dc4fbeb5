# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p04-strangers
title: Strangers use a VM and then void their locks
description: |
  Written plans for the challenge strangers, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P4
  attacker: three accounts with 31 credits each
  idea: The provider serves a stranger at once. A conflict within the hour voids the pay.
  defence: A conflict pauses the VM, and the loss uses up the allowance for all strangers.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-book, without: book}
    - {variant: without-allowance, without: allowance}
    - {variant: without-stop-on-conflict, without: stop-on-conflict}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: strangers
    title: Take more than its allowance from a provider that serves strangers at once
    world: {nodes: 2}
    means:
      accounts: [{name: thief-1, money: 31 cr}, {name: thief-2, money: 31 cr}, {name: thief-3, money: 31 cr}]
      moves: [identity, lock, rent, claim, withhold, wait]
    bound: {loss: 6 cr, per_session: 0.11 cr, trades: true, if_disputed: 12 cr}
    flaws: [book, allowance, stop-on-conflict]
variants:
  - name: one-after-another
    set:
      workload.moves: &one-after-another
        - {type: rent, at: 3 min, name: sale-1, by: thief-1, to: node_0, amount: 6 cr, grace: true}
        - {type: lock, at: 55 min, name: conflict-1, by: thief-1, to: thief-3, amount: 6 cr}
        - {type: rent, at: 70 min, name: sale-2, by: thief-2, to: node_0, amount: 6 cr, grace: true}
        - {type: lock, at: 122 min, name: conflict-2, by: thief-2, to: thief-3, amount: 6 cr}
  - {name: without-book, set: {workload.moves: *one-after-another, workload.without: [book]}}
  - {name: without-allowance, set: {workload.moves: *one-after-another, workload.without: [allowance]}}
  - name: long-session
    set:
      workload.moves: &long-session
        - {type: rent, at: 3 min, name: sale, by: thief-1, to: node_0, amount: 30 cr, for: 2 h, grace: true}
        - {type: lock, at: 10 min, name: conflict, by: thief-1, to: thief-3, amount: 6 cr}
  - {name: without-stop-on-conflict, set: {workload.moves: *long-session, workload.without: [stop-on-conflict]}}
