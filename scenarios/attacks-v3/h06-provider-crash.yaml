# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h06-provider-crash
title: A provider that crashes is paid for what it has served
description: |
  The provider crashes after two minutes of a rental, and its VM is gone. The consumer then rents it again for three minutes.
replications: 1
duration: 24 min
attack:
  id: H6
  attacker: none; the provider's computer crashes
  idea: Receipts are private until a closing carries one, and the lock holds the consumer's money until then.
  defence: The provider journals each receipt, and closes the lock when it is back. If its disk is lost, the consumer supplies the receipt.
  happened:
    - {metric: sessions.crashes, over: every, at_least: 1}
  resisted:
    - {id: the-next-rental-is-completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: both-are-paid, metric: money.paid, over: every, at_least: 0.48}
    - {id: a-minute-more-at-most, metric: money.paid, over: every, at_most: 0.6}
    - {id: firm, metric: books.firm, over: every, at_least: 100}
  controls:
    - {variant: never-closes, without: closing}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
faults: [{type: crash, at: 3 min, duration: 2 min, nodes: [node_1]}]
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 3 min
  metered: {machines: {boot: 1 s, boot_failures: 0}}
  locks:
    - {at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}
    - {at: 8 min, consumer: node_2, provider: node_1, amount: 1 cr}
variants:
  - {name: restarts}
  - {name: disk-lost, set: {"faults[0].lose_durable_state": true}}
  - name: never-closes
    set:
      workload.changes: [{transaction: "02@3", replace: "closing != null and hear_closing(closing)", with: "false and hear_closing(closing)"}]
