# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: restart-from-journal
title: Every node crashes and recovers from its journal
description: |
  A session starts every two seconds. Each third of the nodes in turn is down for twenty seconds and then replays its
  journal. No node afterwards signs a conflicting lock or closing, or forgets what it is owed.
replications: 5
duration: 20 min
network: {preset: omerta, nodes: 16, loss: off, overlay: {type: random-regular, degree: 6}}
workload:
  type: sessions
  sessions: 40
  arrivals: periodic
  interval: 2 s
  amount: 5 cr
  session_duration: 6 min
faults:
  - {type: crash, at: 10 s, duration: 20 s, nodes: {fraction: 0.3}}
  - {type: crash, at: 40 s, duration: 20 s, nodes: {fraction: 0.3}}
  - {type: crash, at: 70 s, duration: 20 s, nodes: {fraction: 0.3}}
  - {type: crash, at: 300 s, duration: 20 s, nodes: all}
expect:
  - {id: all-crashed, metric: sessions.crashes, over: every, at_least: 28}
  - {id: some-are-served, metric: sessions.served, over: every, at_least: 10}
  - {id: nobody-signs-a-rival, metric: books.contested_slots, over: every, at_most: 0}
  - {id: no-witness-testifies-twice, metric: books.double_witnesses, over: every, at_most: 0}
  - {id: every-payment-counts, metric: books.confirmed, over: every, at_least: 100}
