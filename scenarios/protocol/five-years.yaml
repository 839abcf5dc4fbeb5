# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: five-years-of-sessions
title: Five years of payments in every ledger
description: |
  A hundred peers trade for five years, with three four-hour sessions a day. Each keeps the ledger of a live node: trust
  limits grow and decay, and deposits are held and released. Only statements are simulated, because full nodes would
  exchange billions of greetings in that time. version-1/five-years.yaml simulates every message.
replications: 1
network: {preset: omerta, nodes: 100}
workload:
  type: payments
  days: 1825
  balance: 1000 cr
  hourly_rate: 2 cr
  purchases: {per_day: 0.03, hours: 4}
expect:
  - {id: peers-trade, metric: payments.sold, over: every, at_least: 5000}
  - {id: all-are-settled, metric: payments.unpaid, over: every, at_most: 0}
  - {id: nobody-is-refused, metric: payments.refused, over: every, at_most: 0}
report: {lead: [payments.sold, payments.unpaid, payments.wait]}
