# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s18-provider-gone
title: A provider crashes in the middle of a session
description: |
  A provider crashes after 95 minutes of a session. It returns after half an hour, or after a day, when a lock without a grace
  period can no longer be claimed. With a grace period it claims everything itself.
replications: 2
duration: 8 h
attack:
  id: S18
  attacker: nobody; a computer crashes
  idea: |
    Receipts that only the provider holds are unavailable while it is down.
  defence: |
    Three keepers get the newest receipt every ten minutes, and publish it if the provider falls silent. At most ten minutes and
    the rounding of a receipt are lost.
  happened:
    - {id: it-crashes, metric: sessions.crashes, over: every, at_least: 1}
    - {id: others-can-tell, metric: books.compared, over: every, at_least: 1}
  resisted:
    - {id: ten-minutes-at-most, metric: books.unpaid, over: every, at_most: 0.51}
  controls:
    - {variant: no-keepers, without: keepers}
  measures: {lost: books.unpaid}
network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  session_duration: 2 h
  balance: 100 cr
  hourly_rate: 2 cr
  metered: {lock_duration: 150 min, grace: 0 d}
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}]
faults: [{type: crash, at: 97 min, duration: 30 min, nodes: [node_1]}]
variants:
  - {name: back-in-half-an-hour}
  - {name: gone-for-a-day, set: {duration: 28 h, "faults[0].duration": 24 h}}
  - {name: no-keepers, set: {workload.parameters: {KEEP_EVERY: 12 h}, "faults[0].duration": 6 h, duration: 10 h}}
  - {name: grace-instead-of-keepers, set: {workload.metered.grace: 14 d, workload.parameters: {KEEP_EVERY: 12 h}, "faults[0].duration": 6 h, duration: 12 h}}
