# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h03-outages
title: A rental outlasts an outage
description: |
  A rental of six minutes is interrupted for up to two. The VM may pause, but must go on afterwards. Four minutes are paid, less one receipt.
replications: 1
duration: 20 min
attack:
  id: H3
  attacker: none; a partition, a held queue or a suspended computer
  idea: Receipts stop although both parties are honest.
  defence: The VM pauses after an unpaid minute, and the provider keeps it for at least ten more.
  happened:
    - {metric: faults.hit, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: paid, metric: money.paid, over: every, at_least: 0.38}
    - {id: not-overpaid, metric: money.paid, over: every, at_most: 0.61}
    - {id: firm, metric: books.firm, over: every, at_least: 100}
  controls:
    - {variant: a-pause-ends-the-rental, without: resumption}
    - {variant: a-late-pause-stands, without: state-on-repeat}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 6 min
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}]
variants:
  - {name: parties-briefly-apart, set: {faults: [{type: partition, at: 3 min, duration: 40 s, groups: [[node_2], others]}]}}
  - {name: parties-apart, set: {faults: &apart [{type: partition, at: 3 min, duration: 2 min, groups: [[node_2], others]}]}}
  - {name: witness-apart, set: {faults: [{type: partition, at: 30 s, duration: 8 min, groups: [[node_0], others]}]}}
  - {name: clog, set: {faults: [{type: clog, at: 3 min, duration: 2 min, nodes: [node_1]}]}}
  - {name: consumer-suspended, set: {faults: &suspended [{type: pause, at: 3 min, duration: 2 min, nodes: [node_2]}]}}
  - {name: provider-suspended, set: {faults: [{type: pause, at: 3 min, duration: 2 min, nodes: [node_1]}]}}
  # After the partition, a retransmitted "paused" arrives later than "running".
  - name: a-late-pause-stands
    set:
      faults: *apart
      workload.changes:
        - transaction: "01@2"
          replace: "and metered == null ) ( told_at = NOW() - STATE_EVERY ) RUNNING -> RUNNING"
          with: "and false ) ( told_at = NOW() - STATE_EVERY ) RUNNING -> RUNNING"
        - transaction: "01@2"
          replace: "and metered == null ) ( told_at = NOW() - STATE_EVERY ) RUNNING_OUT -> RUNNING_OUT"
          with: "and false ) ( told_at = NOW() - STATE_EVERY ) RUNNING_OUT -> RUNNING_OUT"
  - name: a-pause-ends-the-rental
    set:
      faults: *suspended
      workload.changes: [{transaction: "01@2", replace: "PAUSING -> PAUSED auto when total < lock.amount", with: "PAUSING -> PAUSED auto when false"}]
