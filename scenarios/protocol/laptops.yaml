# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: laptops
title: Providers are paid although all nodes are offline 16 hours a day
description: |
  Forty honest members, each with twenty neighbours, are online for eight hours a day at different times, with 5 % message
  loss. They rent VMs for twenty minutes; most requests fail because the provider is offline. Two thirds of the members
  miss each payment, and fetch its statements when they resume. The witnesses are laptops too, and testify in turn.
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
  - {id: members-trade, metric: sessions.paid, over: every, at_least: 10}
  - {id: every-payment-counts, metric: books.confirmed, over: every, at_least: 100}
  - {id: loss-pauses-no-machine, metric: metering.network_pauses, over: every, at_most: 0}
report: {lead: [books.confirmed, books.firm, books.time_to_firm]}
