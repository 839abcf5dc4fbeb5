# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: first-second
title: Time from request to start of service
description: |
  Members rent VMs for a minute each, with 1 % message loss. The time from the consumer's request to the start of
  service covers the request, the offer and delivery of the lock. No witness is asked first. A VM's boot time comes on top.
replications: 5
duration: 25 min
faults: [{type: loss, at: 0 s, duration: 25 min, nodes: all, probability: 0.01}]
network: {preset: omerta, nodes: 16, loss: off}
workload:
  type: sessions
  session_duration: 1 min
  balance: 100 cr
  hourly_rate: 2 cr
  amount: 1 cr
  sessions: 60
  interval: 20 s
expect:
  - {id: within-a-second, metric: metering.first_second, at_most: 1}
  - {id: everybody-is-served, metric: sessions.served, over: every, at_least: 59}
  - {id: no-machine-pauses, metric: metering.pauses, over: every, at_most: 0}
