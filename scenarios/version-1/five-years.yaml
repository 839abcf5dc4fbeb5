# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: five-years-of-sessions
title: Five years of sessions, message by message
description: |
  Two hundred nodes run the protocol's state machines for five years, with three four-hour sessions a day: locked, used,
  attested and paid. Chains grow, trust scores rise and decay, and providers keep needing new witnesses. Nodes are idle
  between sessions, and witnesses check a VM once instead of every minute; see knowledge and per_day.
replications: 1
network: {preset: omerta, nodes: 200, loss: off}
workload:
  type: sessions
  knowledge: current
  balance: 1000 cr
  roles: {providers: {fraction: 0.3}, acquaintances: 60}
  per_day: 0.015
  days: 1825
  session_duration: 4 h
  amount: 10 cr
  check_one_in: 100
  parameters: {MONITORING_CHECK_INTERVAL: 4 h, LIVENESS_CHECK_INTERVAL: 1 d, PARTIAL_ATTESTATION_INTERVAL: 1 d}
expect:
  - {id: all-are-settled, metric: sessions.settled, over: every, equals: sessions.begun, tolerance: {absolute: 0}}
  - {id: nobody-runs-out-of-money, metric: sessions.unaffordable, over: every, at_most: 0}
