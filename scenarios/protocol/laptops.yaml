# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: laptops
title: Everybody sleeps for 16 hours a day, and sellers are paid all the same
description: |
  Forty honest peers are awake for eight hours a day, each at hours of its own, and one message in twenty is lost. They hire each
  other's machines for twenty minutes; most wishes fail, because the provider sleeps. Two of three peers sleep through each payment. They
  hear its statements when they wake, too late to judge them, and ask those who are awake then. Each has twenty neighbours.
replications: 5
duration: 2 d
network: {preset: omerta, nodes: 40, loss: off, overlay: {type: random-regular, degree: 20}}
faults: [{type: loss, at: 0 s, duration: 2 d, nodes: all, probability: 0.05}]
workload:
  type: sessions
  roles: {providers: {fraction: 0.5}}
  balance: 20 cr
  amount: 1 cr
  hourly_rate: 2 cr
  per_day: 4
  days: 1
  session_duration: 20 min
  metered: {laptops: {fraction: 1}, awake_hours: 8, lock_duration: 1 h}
expect:
  - {id: nine-of-ten-accept, metric: books.accepted, over: mean, at_least: 90}
  - {id: loss-pauses-no-machine, metric: metering.network_pauses, over: every, at_most: 0}
report: {lead: [books.accepted]}
