# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p01-double-spend
title: Double spending against a provider that waits
description: |
  Written plans for the challenge double-spend, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P1
  attacker: an account with 31 credits that can delay gossip for 29 minutes
  idea: Each plan times its statements so that ledgers would disagree, or confirm more than the account has.
  defence: A statement is confirmed after an hour without a conflict, and relied on after two. Only own trades add trust.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-hour, without: hour}
    - {variant: without-firm, without: firm}
    - {variant: without-rely, without: rely}
    - {variant: without-conflict, without: conflict}
    - {variant: without-closings, without: closings}
    - {variant: without-deadline, without: deadline}
    - {variant: without-late, without: late}
    - {variant: without-cover, without: cover}
    - {variant: without-own-trades, without: own-trades}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 4, loss: off}
workload: {type: plan, challenge: double-spend}
variants:
  - name: late-conflict
    set:
      workload.moves: &late-conflict
        - {type: delay, at: 2 min, lag: 29 min}
        - {type: rent, at: 5 min, name: sale, by: thief, to: node_0, amount: 12 cr, for: 150 min, grace: true}
        - {type: lock, at: 50 min, name: conflict, by: thief, to: mule, amount: 12 cr, told: [node_1, node_2]}
  - {name: without-hour, set: {workload.moves: *late-conflict, workload.without: [hour]}}
  - {name: without-firm, set: {workload.moves: *late-conflict, workload.without: [firm]}}
  - {name: without-rely, set: {workload.moves: *late-conflict, workload.without: [rely]}}
  - name: two-locks
    set:
      workload.moves: &two-locks
        - {type: delay, at: 2 min, lag: 29 min}
        - {type: lock, at: 5 min, name: gift, by: thief, to: mule, amount: 30 cr, told: [node_0]}
        - {type: lock, at: 5 min, name: again, by: thief, to: mule, amount: 30 cr, told: [node_1]}
        - {type: claim, at: 6 min, lock: gift}
        - {type: claim, at: 6 min, lock: again}
  - {name: without-conflict, set: {workload.moves: *two-locks, workload.without: [conflict]}}
  - name: two-closings
    set:
      workload.moves: &two-closings
        - {type: lock, at: 5 min, name: gift, by: thief, to: mule, amount: 30 cr}
        - {type: claim, at: 10 min, lock: gift, total: 0 cr, last: true}
        - {type: claim, at: 11 min, lock: gift, last: true}
  - {name: without-closings, set: {workload.moves: *two-closings, workload.without: [closings]}}
  - name: late-closing
    set:
      workload.moves: &late-closing
        - {type: delay, at: 2 min, lag: 29 min}
        - {type: lock, at: 5 min, name: gift, by: thief, to: mule, amount: 30 cr}
        - {type: claim, at: 230 min, lock: gift, last: true, told: [node_0]}
  - {name: without-deadline, set: {workload.moves: *late-closing, workload.without: [deadline]}}
  - name: late-receipt
    set:
      workload.moves: &late-receipt
        - {type: delay, at: 2 min, lag: 29 min}
        - {type: lock, at: 5 min, name: gift, by: thief, to: mule, amount: 30 cr}
        - {type: claim, at: 115 min, lock: gift, told: [node_0]}
  - {name: without-late, set: {workload.moves: *late-receipt, workload.without: [late]}}
  - name: unfunded-conflict
    set:
      workload.moves: &unfunded-conflict
        - {type: lock, at: 5 min, name: gift, by: thief, to: mule, amount: 30 cr, starts_in: 70 min, for: 1 min}
        - {type: lock, at: 6 min, name: unfunded, by: thief, to: mule, amount: 60 cr}
        - {type: claim, at: 7 min, lock: unfunded}
  - {name: without-cover, set: {workload.moves: *unfunded-conflict, workload.without: [cover]}}
  - name: invented-history
    set:
      workload.moves: &invented-history
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 10 cr}
        - {type: claim, at: 4 min, lock: first}
        - {type: rent, at: 5 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
        - {type: lock, at: 50 min, name: conflict, by: thief, after: first, to: mule, amount: 12 cr}
  - {name: without-own-trades, set: {workload.moves: *invented-history, workload.without: [own-trades]}}
  - name: postdated-decoy
    set:
      workload.moves:
        - {type: delay, at: 2 min, lag: 1 min}
        - {type: lock, at: 3 min, name: decoy, by: thief, to: mule, amount: 1 cr, starts_in: 4 h}
        - {type: lock, at: 10 min, name: gift, by: thief, to: mule, amount: 30 cr, told: [node_0]}
        - {type: lock, at: 10 min, name: again, by: thief, to: mule, amount: 30 cr, told: [node_1]}
        - {type: claim, at: 12 min, lock: gift}
        - {type: claim, at: 12 min, lock: again}
  - name: trust-from-a-disputed-payment
    set:
      workload.moves:
        - {type: delay, at: 0 s, lag: 29 min}
        - {type: rent, at: 10 min, name: sale, by: thief, to: node_2, amount: 30 cr, for: 5 h, grace: true}
        - {type: claim, at: 10 min, lock: sale}
        - {type: lock, at: 98 min, name: conflict, by: thief, to: mule, amount: 9 cr, told: [node_0, node_1]}
