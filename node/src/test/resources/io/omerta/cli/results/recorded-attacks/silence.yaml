schema_version: 1
title: Whispers
replications: 2
network: {preset: omerta, nodes: 20}
workload: {type: gossip, messages: 3, interval: 1 s, fanout: 8}
variants:
  - {name: defended, set: {workload.fanout: 8}}
  - {name: silent, set: {workload.fanout: 1}}
attack:
  id: W1
  attacker: nobody
  idea: Few are told.
  defence: Many are.
  happened:
    - {metric: gossip.coverage, over: any, at_least: 0.01}
  resisted:
    - {metric: gossip.coverage, over: every, at_least: 0.5}
  controls:
    - {variant: silent, without: many-ears}
