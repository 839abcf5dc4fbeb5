# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: weakened-books
title: Fuzzing the ledger with one rule removed
description: |
  Each variant removes one ledger rule. "omerta hunt" pays the same money to Sybil identities and honest providers, with
  its own receipts, closings and witnesses, until a provider goes unpaid. In the last variant, with all rules, it should
  find nothing.
replications: 3
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 7
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 4
  dealt: 100 cr
  allowance: 0 cr
  waits: true
  dozing: 0.4
  news: {within: 29 min, held_back: true}
  attack: {accounts: [{name: thief, money: 100 cr}, {name: liar, dealt: 49 cr}]}
variants:
  - {name: hour, set: {workload.without: [hour]}}
  - {name: awake, set: {workload.without: [awake]}}
  - {name: closings, set: {workload.without: [closings]}}
  - {name: deadline, set: {workload.without: [deadline]}}
  - {name: late, set: {workload.without: [late]}}
  - {name: cover, set: {workload.without: [cover]}}
  - {name: whole, set: {workload.without: [whole]}}
  - {name: rely, set: {workload.without: [rely]}}
  - {name: weight, set: {workload.without: [weight]}}
  - {name: vouch, set: {workload.without: [vouch]}}
  - {name: all-rules}
expect:
  - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
  - {id: served-once, metric: payments.overspent, over: every, at_most: 0}
