# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: departures
title: What witnesses can do with their messages
description: |
  Two of the seven nodes among which cabals are drawn keep their messages to themselves, forge them, or send each of them
  twenty times. Every lock is made nevertheless: a forged message counts as much as none. Five silent ones are too many:
  no lock is made, and no funds are lost.
replications: 2
network: {preset: omerta, nodes: 30, loss: off}
workload:
  type: sessions
  until: lock
  sessions: 4
  interval: 5 s
  roles:
    consumers: [node_0]
    providers: [node_1]
    providers_known: 1
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
  parameters: {CANDIDATE_FLOOR: 7}
agents:
  members:
    - name: adversary
      nodes: [node_10, node_11]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold}]
variants:
  - {name: two-silent}
  - {name: two-forge, set: {"agents.members[0].departures": [{type: forge}]}}
  - {name: two-flood, set: {"agents.members[0].departures": [{type: flood, copies: 20}]}}
  - {name: five-silent, set: {"agents.members[0].nodes": [node_10, node_11, node_12, node_13, node_14]}}
expect:
  - {id: two-silent, variant: two-silent, metric: sessions.locked, over: every, at_least: 4}
  - {id: two-forge, variant: two-forge, metric: sessions.locked, over: every, at_least: 4}
  - {id: two-flood, variant: two-flood, metric: sessions.locked, over: every, at_least: 4}
  - {id: five-silent, variant: five-silent, metric: sessions.locked, over: every, at_most: 0}
