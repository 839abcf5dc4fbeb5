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
  # A statement is confirmed after an hour. Without this rule, one-word is violated.
  - {name: hour, set: {workload.without: [hour]}}
  # The node must be online for that whole hour. Without this rule, one-word is violated.
  - {name: awake, set: {workload.without: [awake]}}
  # Two different closings conflict. Without this rule, one-word is violated.
  - {name: closings, set: {workload.without: [closings]}}
  # Claims are confirmed only before the deadline. Without this rule, one-word is violated.
  - {name: deadline, set: {workload.without: [deadline]}}
  # Money that was claimed too late stays locked. Without this rule, one-word is violated.
  - {name: late, set: {workload.without: [late]}}
  # An account spends no more than it has. Without this rule, served-once is violated.
  - {name: cover, set: {workload.without: [cover]}}
  # A lock counts as received with its last signature. Without this rule, one-word is violated.
  - {name: whole, set: {workload.without: [whole]}}
  # A provider that risks nothing waits two hours. Without this rule, relied-is-paid is violated.
  - {name: rely, set: {workload.without: [rely]}}
  # Jurors are weighted by trust. Without this rule, one-word is violated.
  - {name: weight, set: {workload.without: [weight]}}
  # A node that was offline asks its jury. Without this rule, relied-is-paid is violated.
  - {name: vouch, set: {workload.without: [vouch]}}
  - {name: all-rules}
expect:
  - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
  - {id: served-once, metric: payments.overspent, over: every, at_most: 0}
