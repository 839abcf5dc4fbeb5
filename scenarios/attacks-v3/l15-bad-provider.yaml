# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l15-bad-provider
title: A provider overcharges, fakes outages or never closes
replications: 2
attack:
  id: L15
  attacker: a provider with a changed program
  idea: The provider writes the offer, reports the running time and decides what to claim.
  defence: A consumer limits price and outages, probes its VM, and releases a lock that is due.
  happened:
    - {metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-price-limit, without: price-limit}
    - {variant: without-probing, without: probing}
    - {variant: without-outage-limit, without: outage-limit}
    - {variant: without-release, without: release}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: bad-provider
    title: A provider overcharges, fakes outages or never closes
    world: {nodes: 2}
    means:
      accounts: [{name: host}]
      moves: [serve]
    bound: {per_session: 0.22 cr, percent_of_served: 10}
    flaws: [price-limit, probing, outage-limit, release]
variants:
  - name: overcharges
    set:
      workload.moves: &overcharges
        - {type: serve, at: 3 min, by: host, to: node_1, rate: 60 cr}
  - {name: without-price-limit, set: {workload.moves: *overcharges, workload.without: [price-limit]}}
  - name: no-vm
    set:
      workload.moves: &no-vm
        - {type: serve, at: 3 min, by: host, to: node_1, outage: 60 s}
  - {name: without-probing, set: {workload.moves: *no-vm, workload.without: [probing]}}
  - name: fake-outages
    set:
      workload.moves: &fake-outages
        - {type: serve, at: 3 min, by: host, to: node_1, outage: 30 s}
  - {name: without-outage-limit, set: {workload.moves: *fake-outages, workload.without: [outage-limit]}}
  - name: never-closes
    set:
      workload.moves: &never-closes
        - {type: serve, at: 3 min, by: host, to: node_1, closes: never}
  - {name: without-release, set: {workload.moves: *never-closes, workload.without: [release]}}
