# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p06-unpaid-vm
title: A consumer withholds or falsifies its payments
description: |
  Written plans for the challenge unpaid-vm, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P6
  attacker: a consumer with a changed program
  idea: It stays on the VM, and signs no receipts, worthless receipts, or a lock with a lower price.
  defence: A provider checks the lock against its offer and each receipt against the lock, and pauses after an unpaid minute.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-pause, without: pause}
    - {variant: without-receipt-names-lock, without: receipt-names-lock}
    - {variant: without-offered-rate, without: offered-rate}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: unpaid-vm
    title: Use a VM for more than a minute without paying
    world: {nodes: 2}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [rent, withhold, claim, wait]
      max_moves: 6
      horizon: 1 h
    # A minute's price, and a few seconds for timers.
    bound: {per_session: 0.11 cr}
    flaws: [pause, receipt-names-lock, offered-rate]
variants:
  - name: no-receipts
    set:
      workload.moves: &no-receipts
        - {type: rent, at: 3 min, name: sale, by: thief, to: node_0, amount: 12 cr, grace: true}
        - {type: withhold, at: 10 min, lock: sale}
  - {name: without-pause, set: {workload.moves: *no-receipts, workload.without: [pause]}}
  - name: wrong-lock
    set:
      workload.moves: &wrong-lock
        - {type: rent, at: 3 min, name: first, by: thief, to: node_1, amount: 0.01 cr, grace: true}
        - {type: rent, at: 5 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
        - {type: withhold, at: 10 min, lock: sale, instead: previous-lock}
  - {name: without-receipt-names-lock, set: {workload.moves: *wrong-lock, workload.without: [receipt-names-lock]}}
  - name: own-price
    set:
      workload.moves: &own-price
        - {type: rent, at: 3 min, name: sale, by: thief, to: node_0, amount: 12 cr, rate: 1 cr, grace: true}
  - {name: without-offered-rate, set: {workload.moves: *own-price, workload.without: [offered-rate]}}
