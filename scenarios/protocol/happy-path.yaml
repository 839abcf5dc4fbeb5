# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: happy-path
title: Locks and sessions without faults
description: |
  Twenty nodes, each both consumer and provider, start forty sessions. Every lock succeeds. Each VM runs for ten minutes
  and is paid by the second, and its provider then closes the lock. In the end the witnesses have made every payment firm.
replications: 3
duration: 40 min
network: {preset: omerta, nodes: 20, loss: off, overlay: {type: random-regular, degree: 6}}
workload:
  type: sessions
  sessions: 40
  interval: 5 s
expect:
  - {id: begun, metric: sessions.begun, over: every, at_least: 1}
  - {id: locked, metric: sessions.served, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: attested, metric: metering.ended, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: settled, metric: sessions.settled, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: paid, metric: sessions.paid, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: firm, metric: books.firm, over: every, at_least: 100}
  - {id: no-pause, metric: metering.pauses, over: every, at_most: 0}
