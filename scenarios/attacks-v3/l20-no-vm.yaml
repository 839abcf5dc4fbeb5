# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l20-no-vm
title: A stranger bills one session after another, and runs no VM
description: |
  Twelve sessions of a minute each. A consumer's allowance for all strangers together is the price of ten minutes.
replications: 2
attack:
  id: L20
  attacker: a provider without a VM
  idea: It takes a minute's price in advance, or ends each session before the consumer gives up and bills the first minute.
  defence: Advances that were not served use up the allowance, and a VM that was never reached earns nothing else.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 12}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-allowance, without: allowance}
    - {variant: unreached-vm-is-paid, without: reached-once}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: no-vm
    title: Take more than its allowance from a consumer, without serving it
    world: {nodes: 2, balance: 400 cr}
    means: {accounts: [{name: host}], moves: [serve]}
    bound: {loss: 1 cr}
variants:
  - name: advances
    set:
      workload.moves: &advances
        - {type: serve, at: 2 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 4 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 6 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 8 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 10 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 12 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 14 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 16 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 18 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 20 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 22 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
        - {type: serve, at: 24 min, by: host, to: node_0, for: 1 min, outage: 60 s, ahead: 1 min}
  - {name: without-allowance, set: {workload.moves: *advances, workload.without: [allowance]}}
  - name: early-stops
    set:
      workload.moves: &stops
        - {type: serve, at: 2 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 4 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 6 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 8 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 10 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 12 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 14 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 16 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 18 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 20 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 22 min, by: host, to: node_0, for: 1 min, outage: 60 s}
        - {type: serve, at: 24 min, by: host, to: node_0, for: 1 min, outage: 60 s}
  - name: unreached-vm-is-paid
    set:
      workload.moves: *stops
      workload.changes: [{transaction: "01@2", replace: "SEEN_IN_ALL(seen, patience) == DURATION(0)", with: "false"}]
