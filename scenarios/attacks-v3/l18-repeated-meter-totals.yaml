# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l18-repeated-meter-totals
title: A provider without a VM shows the same totals of meters again and again
description: |
  The provider answers the meters with the key of a VM that does not run, which earns it the consumer's limit of 0.5 credits. The
  consumer is online, and never reaches the VM.
replications: 2
duration: 40 min
attack:
  id: L18
  attacker: a provider with a changed program
  idea: Each time, the consumer takes all that it has signed for service that its meters saw, and forgives another minute.
  defence: Totals of meters count only for the time that they pay for.
  happened:
    - {id: the-meters-sign, metric: money.paid, over: every, at_least: 0.5}
  resisted:
    - {id: the-limit-and-the-forgiven-time, metric: money.paid, over: every, at_most: 0.76}
    - {property: fair-pay}
  controls:
    - {variant: own-receipts-count, without: metered-time}
  measures: {return: money.paid}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  session_duration: 30 min
  hourly_rate: 6 cr
  metered:
    without: [credit]
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 20 s, limit: 0.5 cr}
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 5 cr}]
  faulty: [{nodes: [node_1], behaviour: idle-provider}]
variants:
  - {name: all-rules}
  - name: own-receipts-count
    set:
      workload.changes: [{transaction: "01@2", replace: "MIN(METERED_RECEIPT(message.metered, lock.rate, lock.amount), total)", with: total}]
