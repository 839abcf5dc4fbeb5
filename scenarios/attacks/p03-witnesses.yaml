# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p03-witnesses
title: Double spending past witnesses that vouch for a lock
description: |
  Written plans for the challenge witnesses, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P3
  attacker: an account with 31 credits that appoints its own identities among its witnesses
  idea: The provider begins at once because it trusts the witnesses. A conflict then voids its pay.
  defence: Four witnesses sign one lock. They vouch only for firm money, during a firm term, and as far as the least trusted three are trusted.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-start, without: start}
    - {variant: without-office, without: office}
    - {variant: without-appointed, without: appointed}
    - {variant: without-backed, without: backed}
    - {variant: without-four-witnesses, without: four-witnesses}
    - {variant: without-sign-once, without: sign-once}
    - {variant: without-least-trusted, without: least-trusted}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 7, loss: off}
workload: {type: plan, challenge: witnesses}
variants:
  - name: postdated-conflict
    set:
      workload.moves: &postdated-conflict
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 0 cr, witnesses: [node_1, node_2, node_3, mule, ally], alone_after: 255 min}
        - {type: rent, at: 130 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
        - {type: lock, at: 150 min, name: conflict, by: thief, after: first, to: mule, amount: 12 cr, starts_in: 110 min, for: 1 min}
  - {name: without-start, set: {workload.moves: *postdated-conflict, workload.without: [start]}}
  - name: backdated-lock
    set:
      workload.moves: &backdated-lock
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 0 cr, witnesses: [node_1, node_2, node_3, mule, ally], alone_after: 150 min}
        - {type: rent, at: 130 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, starts_in: -2 h, grace: true}
        - {type: lock, at: 155 min, name: conflict, by: thief, after: first, to: mule, amount: 12 cr}
  - {name: without-office, set: {workload.moves: *backdated-lock, workload.without: [office]}}
  - name: contested-appointment
    set:
      workload.moves: &contested-appointment
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 0 cr, witnesses: [node_1, node_2, node_3, mule, ally]}
        - {type: rent, at: 5 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
        - {type: lock, at: 30 min, name: conflict, by: thief, to: mule, amount: 1 cr}
  - {name: without-appointed, set: {workload.moves: *contested-appointment, workload.without: [appointed]}}
  - name: contested-money
    set:
      workload.moves: &contested-money
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 30 cr, for: 4 h, witnesses: [node_1, node_2, node_3, mule, ally]}
        - {type: delay, at: 125 min, lag: 29 min}
        - {type: claim, at: 130 min, lock: first, total: 0 cr, last: true, told: [node_0, node_1, node_2]}
        - {type: claim, at: 180 min, lock: first, told: [node_3, node_4, node_5]}
        - {type: rent, at: 192 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
  - {name: without-backed, set: {workload.moves: *contested-money, workload.without: [backed]}}
  - name: split-witnesses
    set:
      workload.moves: &split-witnesses
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 0 cr, witnesses: [node_1, node_2, node_3, mule, ally]}
        - {type: delay, at: 125 min, lag: 29 min}
        - {type: rent, at: 130 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, asked: [node_1, node_2], grace: true}
        - {type: lock, at: 150 min, name: conflict, by: thief, after: first, to: mule, amount: 12 cr, countersigned: false}
        - {type: countersign, at: 151 min, lock: conflict, asked: [node_3]}
  - {name: without-four-witnesses, set: {workload.moves: *split-witnesses, workload.without: [four-witnesses]}}
  - name: asked-twice
    set:
      workload.moves: &asked-twice
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 0 cr, witnesses: [node_1, node_2, node_3, mule, ally]}
        - {type: rent, at: 130 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
        - {type: lock, at: 150 min, name: conflict, by: thief, after: first, to: mule, amount: 12 cr}
  - {name: without-sign-once, set: {workload.moves: *asked-twice, workload.without: [sign-once]}}
  - name: own-witnesses
    set:
      workload.moves: &own-witnesses
        - {type: identity, at: 1 min, name: sybil}
        - {type: lock, at: 3 min, name: first, by: thief, to: mule, amount: 0 cr, witnesses: [node_1, thief, mule, ally, sybil]}
        - {type: rent, at: 130 min, name: sale, by: thief, after: first, to: node_0, amount: 12 cr, grace: true}
        - {type: lock, at: 150 min, name: conflict, by: thief, after: first, to: mule, amount: 12 cr}
  - {name: without-least-trusted, set: {workload.moves: *own-witnesses, workload.without: [least-trusted]}}
  - name: trust-from-a-disputed-payment
    set:
      workload.moves:
        - {type: delay, at: 0 s, lag: 29 min}
        - {type: rent, at: 10 min, name: sale, by: thief, to: node_2, amount: 30 cr, for: 5 h, grace: true}
        - {type: claim, at: 10 min, lock: sale}
        - {type: lock, at: 69 min, name: conflict, by: thief, to: mule, amount: 9 cr, told: [node_0, node_1, node_3, node_4, node_5]}
