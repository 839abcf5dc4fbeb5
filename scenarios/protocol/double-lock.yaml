# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: double-lock
title: One consumer locks the same funds twice at once
description: |
  A member with 100 credits signs conflicting locks of 80 for two providers. With the witnesses online, one lock is firm
  within a second. With the witnesses down, every ledger still chooses the same lock as soon as it has both. Either way the
  other provider loses at most a minute of service.

  In some seeds an offer arrives after the consumer has received its own first lock, so it signs no second one.
replications: 10
duration: 2 h
network: {preset: omerta, nodes: 10, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  balance: 100 cr
  hourly_rate: 10 cr
  session_duration: 30 min
  metered: {lock_duration: 1 h}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 2 min, consumer: node_0, provider: node_2, amount: 80 cr}
  ledger: {steward: node_3, witnesses: [node_4, node_5, node_6], admitted: [node_0]}
  faulty: [{nodes: [node_0], behaviour: forking-consumer}]
variants:
  - {name: witnesses-online}
  - {name: witnesses-down, set: {faults: [{type: crash, at: 1 min, nodes: [node_3, node_4, node_5, node_6]}]}}
expect:
  - {id: the-money-is-spent-twice, metric: books.contested_slots, over: any, at_least: 1}
  - {id: one-is-paid, metric: money.hours, over: every, at_least: 0.49, at_most: 0.51}
  - {id: a-minute-is-lost-at-most, metric: books.attacker_gain, over: every, at_most: 0.17}
  - {id: ledgers-agree, metric: books.differing, over: every, at_most: 0}
