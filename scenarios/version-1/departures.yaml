# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: departures
title: Witnesses that withhold, forge or flood messages
description: |
  Two of the seven candidate witnesses withhold their messages, forge them, or send each twenty times. Every lock still
  succeeds, since forged messages are ignored. With five silent witnesses no lock succeeds, and no funds are lost.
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
