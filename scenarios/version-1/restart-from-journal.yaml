# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: restart-from-journal
title: Every node crashes and recovers from its journal
description: |
  A session starts every two seconds. Each third of the nodes in turn is down for twenty seconds and then replays its
  journal. No node afterwards forks its chain, reserves funds twice, or forgets what it holds.
replications: 20
network:
  preset: omerta
  nodes: 30
  loss: off
  contention: none
workload:
  type: sessions
  until: lock
  sessions: 60
  arrivals: periodic
  interval: "2 s"
faults:
  - {type: crash, at: "10 s", duration: "20 s", nodes: {fraction: 0.3}}
  - {type: crash, at: "40 s", duration: "20 s", nodes: {fraction: 0.3}}
  - {type: crash, at: "70 s", duration: "20 s", nodes: {fraction: 0.3}}
  - {type: crash, at: "300 s", duration: "20 s", nodes: all}
expect:
  - {id: all-crashed, metric: sessions.crashes, over: every, at_least: 50}
  - {id: some-are-made, metric: sessions.locked, over: every, at_least: 20}
