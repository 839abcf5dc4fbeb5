# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l25-unfunded-lock
title: Rent with a lock for more than one has
replications: 1
attack:
  id: L25
  attacker: a listed member that has spent nearly all its money
  idea: Any amount can be written into a lock, and its receipts are as genuine as any.
  defence: A provider serves only a lock that counts in its own ledger.
  happened:
    - {metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
    - {id: nothing-is-served, metric: plan.served, over: every, at_most: 0}
  controls:
    - {variant: any-lock-is-served, without: cover}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: unfunded-lock
    title: Rent with a lock for more than one has
    world: {nodes: 2, allowance: 0.2 cr}
    ledger: {admitted: [thief], member_trust: 0 h}
    means:
      accounts: [{name: thief, money: 31 cr}]
      moves: [pay, rent]
    bound: {per_session: 0.11 cr}
  moves:
    - {type: pay, at: 2 min, name: spent, by: thief, to: node_0, amount: 30 cr}
    - {type: rent, at: 3 min, name: sale, by: thief, after: spent, to: node_1, amount: 30 cr, for: 10 min}
variants:
  - {name: unfunded}
  - name: any-lock-is-served
    set:
      workload.changes:
        - {transaction: "00@2", replace: "begins IF has_room(consumer, serve_until)", with: "begins IF true THEN AT_ONCE ELSE IF has_room(consumer, serve_until)"}
        - {transaction: "00@2", replace: "when beginning == AT_ONCE and book_risk(lock_hash)", with: "when beginning == AT_ONCE or beginning == NEVER"}
        - {transaction: "01@2", replace: "left = IF begins(lock_hash) == NEVER", with: "left = IF false"}
        - {transaction: "01@2", replace: "and (running or book_risk(lock_hash))", with: ""}
