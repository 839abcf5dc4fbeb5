# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: departures
title: Witnesses that withhold, forge or flood messages
description: |
  A consumer's first lock appoints the five other nodes as witnesses, and four must sign each later lock. Every lock
  succeeds if one witness withholds or forges its messages, or two send each twenty times. Forged messages are ignored,
  so if two withhold or forge, the consumer waits a day for its second lock. No funds are lost.
replications: 2
duration: 15 min
network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  metered: {with_witnesses: all}
  until: lock
  sessions: 4
  arrivals: periodic
  interval: 2 min
  roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
agents:
  members:
    - name: adversary
      nodes: [node_2, node_3]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold}]
variants:
  - {name: one-silent, set: {"agents.members[0].nodes": [node_2]}}
  - {name: one-forges, set: {"agents.members[0].nodes": [node_2], "agents.members[0].departures": [{type: forge}]}}
  - {name: two-flood, set: {"agents.members[0].departures": [{type: flood, copies: 20}]}}
  - {name: two-silent}
  - {name: two-forge, set: {"agents.members[0].departures": [{type: forge}]}}
expect:
  - {id: one-silent, variant: one-silent, metric: sessions.locked, over: every, at_least: 4}
  - {id: one-forges, variant: one-forges, metric: sessions.locked, over: every, at_least: 4}
  - {id: two-flood, variant: two-flood, metric: sessions.locked, over: every, at_least: 4}
  - {id: two-silent, variant: two-silent, metric: sessions.locked, over: every, at_least: 1, at_most: 1}
  - {id: two-forge, variant: two-forge, metric: sessions.locked, over: every, at_least: 1, at_most: 1}
