# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h07-detached
title: A detached job of a day in a new club of three
description: |
  Nobody has traded before, and three members are too few for meters. The consumer sleeps for 23 hours, while its VM runs on the trust that
  admission grants. It then fetches what the VM holds, and signs.
replications: 1
duration: 24 h
attack:
  id: H7
  attacker: none; the consumer is offline
  idea: Without receipts a VM pauses after a minute.
  defence: The provider gives credit as far as it trusts the consumer.
  happened:
    - {id: a-session-begins, metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: the-whole-time-is-paid, metric: money.paid, over: every, at_least: 23.3}
    - {id: and-no-more, metric: metering.ahead, over: every, at_most: 2}
    - {id: one-receipt-at-most-is-missing, metric: metering.unpaid, over: every, at_most: 12}
    - {id: it-never-pauses, metric: metering.pauses, over: every, at_most: 0}
  controls:
    - {variant: no-credit, without: credit}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  session_duration: 1400 min
  hourly_rate: 1 cr
  metered:
    dealt: 0 cr
    lock_duration: 1430 min
    away: {after: 1 min, limit: 24 cr}
  locks: [{at: 2 min, consumer: node_2, provider: node_1, amount: 24 cr}]
faults: [{type: pause, at: 5 min, duration: 23 h, nodes: [node_2]}]
variants:
  - {name: all-rules}
  - name: no-credit
    set:
      workload.metered.without: [credit]
