# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: of-nodes
title: A week of payments under the rules of live nodes
description: |
  Ten peers each rent a VM for two hours once a day, with the ledger, trust limits and start rule of live nodes. Nothing
  is minted or burnt, and earnings do not depend on trust. A tenth of the VMs are offered by Sybil identities, which
  take the advance and serve nothing. Half of the peers are online for twelve hours a day.
replications: 5
network: {preset: omerta, nodes: 10}
workload:
  type: payments
  days: 7
  balance: 100 cr
  hourly_rate: 2 cr
  acquaintances: 9
  dealt: 20 cr
  allowance: 2 cr
  awake_hours: 12
  always_on: 0.5
  purchases: {per_day: 1, hours: 2, from_strangers: 0.1}
expect:
  - {id: peers-trade, metric: payments.sold, over: every, at_least: 30}
  - {id: strangers-take-the-allowance-at-most, metric: payments.taken, over: every, at_most: 20}
  - {id: what-was-earned-is-accepted, metric: payments.accepted, over: interval, at_least: 95}
report: {lead: [payments.sold, payments.accepted, payments.taken]}
