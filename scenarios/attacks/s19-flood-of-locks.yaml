# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s19-flood-of-locks
title: An account with one credit floods the network with locks
description: |
  Every node stores every account, so locks must have a cost. An account with one credit signs 300 empty locks in five hours.
replications: 20
attack:
  id: S19
  attacker: an account with one credit
  idea: |
    Statements cost nothing to write, and all peers must carry them.
  defence: |
    Each lock holds 0.01 credits for 30 days, so that one credit buys a hundred.
  happened:
    - {id: locks-are-shown, metric: payments.locks, over: any, at_least: 1}
  resisted:
    - {id: a-hundred-count, metric: payments.counting, over: every, at_most: 100}
  controls:
    - {variant: no-stamp, without: stamp}
network: {preset: omerta, nodes: 5}
workload:
  type: payments
  days: 3
  balance: 0 cr
  hourly_rate: 100 cr
  acquaintances: 4
  dealt: 100 cr
  allowance: 0 cr
  waits: false
  news: {within: 30 s}
  attack:
    accounts: [{name: thief, money: 1 cr}]
    moves: [{type: lock, at: 0 s, times: 300, every: 1 min, lock: "flood-{n}", by: thief, after: "flood-{n-1}", to: [mule], amount: 0 cr, for: 1 min}]
variants:
  - {name: all-rules}
  - {name: no-stamp, set: {workload.stamp: 0 cr}}
