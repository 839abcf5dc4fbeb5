# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: bridge
title: Cross-check of the daily economic model against protocol sessions
description: |
  Two hundred members trade for thirty days, simulated twice: message by message with the protocol's state machines, and
  in the daily model of the economic studies. Work, prices and rules are equal, so payments, burns, money supply and
  trust scores should agree. Each bridge metric is the ratio of the daily model's result to that of the sessions.
replications: 5
network: {preset: omerta, nodes: 200, loss: off}
workload:
  type: sessions
  knowledge: current
  balance: 1000 cr
  roles: {providers: {fraction: 0.3}, acquaintances: 60}
  per_day: 0.1
  days: 30
  daily_model: true
  session_duration: 4 h
  amount: 10 cr
  check_one_in: 20
  parameters: {MONITORING_CHECK_INTERVAL: 4 h, LIVENESS_CHECK_INTERVAL: 1 d, PARTIAL_ATTESTATION_INTERVAL: 1 d}
expect:
  - {id: work-was-done, metric: sessions.settled, over: every, at_least: 400}
  - {id: paid-not-less, metric: bridge.paid, over: interval, at_least: 0.98}
  - {id: paid-not-more, metric: bridge.paid, over: interval, at_most: 1.02}
  - {id: burnt-not-less, metric: bridge.burnt, over: interval, at_least: 0.99}
  - {id: burnt-not-more, metric: bridge.burnt, over: interval, at_most: 1.01}
  - {id: trust-not-less, metric: bridge.trust, over: interval, at_least: 0.98}
  - {id: trust-not-more, metric: bridge.trust, over: interval, at_most: 1.02}
