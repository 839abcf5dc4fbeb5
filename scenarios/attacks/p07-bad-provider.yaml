# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: p07-bad-provider
title: A provider overcharges, fakes outages or never closes
description: |
  Written plans for the challenge bad-provider, on full nodes. Each control repeats a plan with one defence removed.
replications: 2
attack:
  id: P7
  attacker: a provider with a changed program
  idea: The provider writes the offer, reports the running time and decides what to claim.
  defence: A consumer limits price, advance and outages. Only its signature pays, and an unclaimed remainder is released.
  happened:
    - {id: the-plan-runs, metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
  controls:
    - {variant: without-price-limit, without: price-limit}
    - {variant: without-advance-limit, without: advance-limit}
    - {variant: without-probing, without: probing}
    - {variant: without-outage-limit, without: outage-limit}
    - {variant: without-signatures, without: signatures}
    - {variant: without-release, without: release}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: bad-provider
    title: Make a consumer pay for more than it was served
    world: {nodes: 2, grace_days: 0}
    means:
      accounts: [{name: host}]
      moves: [identity, serve, wait]
      max_moves: 6
      horizon: 1 h
    # A minute paid ahead, a minute of outage and one probe interval.
    bound: {per_session: 0.22 cr, percent_of_served: 10}
    flaws: [price-limit, advance-limit, probing, outage-limit, signatures, release]
variants:
  - name: overcharges
    set:
      workload.moves: &overcharges
        - {type: serve, at: 3 min, by: host, to: node_0, rate: 60 cr}
  - {name: without-price-limit, set: {workload.moves: *overcharges, workload.without: [price-limit]}}
  - name: hour-ahead
    set:
      workload.moves: &hour-ahead
        - {type: serve, at: 3 min, by: host, to: node_0, ahead: 1 h}
  - {name: without-advance-limit, set: {workload.moves: *hour-ahead, workload.without: [advance-limit]}}
  - name: no-vm
    set:
      workload.moves: &no-vm
        - {type: serve, at: 3 min, by: host, to: node_0, outage: 60 s}
  - {name: without-probing, set: {workload.moves: *no-vm, workload.without: [probing]}}
  - name: fake-outages
    set:
      workload.moves: &fake-outages
        - {type: serve, at: 3 min, by: host, to: node_0, outage: 30 s}
  - {name: without-outage-limit, set: {workload.moves: *fake-outages, workload.without: [outage-limit]}}
  - name: invented-receipt
    set:
      workload.moves: &invented-receipt
        - {type: serve, at: 3 min, by: host, to: node_0, closes: invented}
  - {name: without-signatures, set: {workload.moves: *invented-receipt, workload.without: [signatures]}}
  - name: never-closes
    set:
      workload.moves: &never-closes
        - {type: serve, at: 3 min, by: host, to: node_0, closes: never}
  - {name: without-release, set: {workload.moves: *never-closes, workload.without: [release]}}
