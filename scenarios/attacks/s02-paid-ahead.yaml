# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s02-paid-ahead
title: A thousand Sybil providers take an advance and serve nothing
description: |
  For a month, each of five nodes rents forty VMs a day from strangers. Each stranger takes the largest advance, a minute's price,
  and disappears.
replications: 50
attack:
  id: S2
  attacker: any number of Sybil identities that offer a VM
  idea: |
    Identities cost nothing, so each can take another first minute.
  defence: |
    Unserved advances stay at risk for 30 days, and the allowance limits their sum: here 1 cr for each node.
  happened:
    - {id: minutes-are-taken, metric: payments.taken, over: any, at_least: 1}
  resisted:
    - {id: within-the-allowance, metric: payments.taken, over: every, at_most: 5}
  controls:
    - {variant: no-allowance, without: allowance}
  measures: {return: payments.taken}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 30
  balance: 0 cr
  hourly_rate: 2 cr
  acquaintances: 4
  dealt: 0 cr
  allowance: 1 cr
  waits: false
  news: {within: 30 s}
  purchases: {per_day: 40, from_strangers: 1}
variants:
  - {name: all-rules}
  - {name: no-allowance, set: {workload.without: [allowance]}}
