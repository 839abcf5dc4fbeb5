# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: happy-path
title: Locks and sessions without faults
description: |
  Sixty nodes, each of which may be consumer, provider and witness, begin forty sessions. Every lock is made, every VM
  runs for ten minutes, the witnesses attest how long, and that time is paid.
replications: 3
network:
  preset: omerta
  nodes: 60
  loss: off
  contention: none
workload:
  type: sessions
  sessions: 40
  interval: "5 s"
  until: settlement
expect:
  - {id: begun, metric: sessions.begun, over: every, at_least: 1}
  - {id: locked, metric: sessions.locked, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: attested, metric: sessions.attested, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: settled, metric: sessions.settled, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: paid, metric: sessions.paid, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
