# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h01-rentals
title: Honest rentals are completed and paid
description: |
  A protocol that serves nobody resists every attack. Each variant rents a VM for three minutes at 6 credits an hour, and ends it in another way.
replications: 1
duration: 16 min
attack:
  id: H1
  attacker: none
  idea: A change breaks the protocol without cheating anybody.
  defence: A receipt every ten seconds keeps the VM running, and the provider closes the lock with the last one.
  happened:
    - {metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: paid, metric: money.paid, over: every, at_least: 0.29}
    - {id: not-overpaid, metric: money.paid, over: every, at_most: 0.31}
    - {id: firm, metric: books.firm, over: every, at_least: 100}
    - {id: never-paused, metric: metering.pauses, over: every, at_most: 0}
  controls:
    - {variant: receipts-every-90-seconds, without: frequent-receipts}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 3 min
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}]
variants:
  - {name: consumer-is-done}
  - {name: money-runs-out, set: {workload.session_duration: 10 min, "workload.locks[0].amount": 0.3 cr}}
  - {name: time-runs-out, set: {workload.session_duration: 10 min, workload.metered.lock_duration: 3 min}}
  - {name: unlisted-consumer, set: {workload.metered.strangers: [node_2]}}
  - {name: new-provider, set: {workload.metered.founders: [node_0, node_2]}}
  - {name: receipts-every-90-seconds, set: {workload.parameters.RECEIPT_EVERY: 90 s}}
