# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: thousand-nodes-v3
title: A day of a thousand full nodes on protocol v3
description: |
  Every node keeps a ledger, and rents a VM for an hour once a day on average. Seven of them are witnesses. This is the
  simulator's headline benchmark; `.ci/bench-sessions` runs it.
replications: 1
duration: 1 d
network:
  preset: omerta
  nodes: 1000
  loss: off
  overlay: {type: random-regular, degree: 6}
workload:
  type: sessions
  per_day: 1
  days: 1
  amount: 2 cr
  session_duration: 1 h
expect:
  - {id: two-messages-per-statement-and-node, metric: statements.messages, over: every, at_most: 2}
