# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h04-crashes
title: A rental outlasts crashes
description: |
  The consumer or the only witness crashes during a rental of three minutes, and starts again from its disk.
replications: 1
duration: 18 min
attack:
  id: H4
  attacker: none; computers crash
  idea: A node forgets a session, a receipt or a testimony that it owes.
  defence: A node journals each input before it answers, and replays the journal when it starts.
  happened:
    - {metric: sessions.crashes, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: paid, metric: money.paid, over: every, at_least: 0.29}
    - {id: not-overpaid, metric: money.paid, over: every, at_most: 0.35}
    - {id: firm, metric: books.firm, over: every, at_least: 100}
  controls:
    - {variant: disk-lost, without: journal}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 3 min
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}]
variants:
  - {name: consumer, set: {faults: [{type: crash, at: 2 min, duration: 20 s, nodes: [node_2]}]}}
  - {name: consumer-after-a-receipt, set: {faults: [{type: crash-after, at: 2 min, duration: 1 min, nodes: [node_2], step: send, nth: 1, downtime: 5 s}]}}
  - {name: witness-churns, set: {faults: [{type: churn, at: 0 s, duration: 6 min, nodes: [node_0], session: 20 s, absence: 20 s}]}}
  - {name: recorded-uptime, set: {faults: [{type: recorded-churn, at: 0 s, duration: 6 min, nodes: [node_0], file: h04-uptime.csv, unit: s}]}}
  - {name: disk-lost, set: {faults: [{type: crash, at: 2 min, duration: 20 s, nodes: [node_2], lose_durable_state: true}]}}
