# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l17-lying-meters
title: Meters lie while their consumer is offline
description: |
  A job runs for half an hour at 6 credits an hour. The consumer is offline for 20 minutes, and five meters sign for it, up to 5 credits.
  Two of them sign the whole limit, or nothing. In the controls more do, or all five must sign; the job then stops after an unpaid
  minute.
replications: 2
duration: 45 min
attack:
  id: L17
  attacker: two of the five meters
  idea: |
    Meters decide what the consumer pays, and whether its job goes on.
  defence: |
    The third highest total counts. It cannot exceed the VM's running time or the consumer's limit.
  happened:
    - {id: a-session-begins, metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: the-job-outlives-the-lid, metric: money.paid, over: every, at_least: 2.8}
    - {id: paid-for-what-was-served, metric: money.paid, over: every, at_most: 3.2}
    - {id: a-minute-unpaid-at-most, metric: metering.unpaid, over: every, at_most: 61}
  controls:
    - {variant: all-five-must-sign, without: three-of-five}
    - {variant: three-silent, without: three-honest-meters}
    - {variant: all-too-high, without: three-honest-meters}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  session_duration: 30 min
  hourly_rate: 6 cr
  metered:
    without: [credit]
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 2 min, limit: 5 cr}
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}]
faults: [{type: pause, at: 8 min, duration: 20 min, nodes: [node_0]}]
variants:
  - name: two-too-high
    set:
      workload.faulty:
        - nodes: [node_2, node_3]
          changes: &high
            - transaction: "01@2"
              replace: "MIN(answered.count, away.served + seen + FORGIVEN(away.served + seen))"
              with: "DURATION(86400000)"
  - name: two-silent
    set:
      workload.faulty: [{nodes: [node_2, node_3], behaviour: silent-peer}]
  - name: three-silent
    set:
      workload.faulty: [{nodes: [node_2, node_3, node_4], behaviour: silent-peer}]
  - name: all-too-high
    set:
      workload.faulty: [{nodes: [node_2, node_3, node_4, node_5, node_6], changes: *high}]
  - name: all-five-must-sign
    set:
      workload.faulty: [{nodes: [node_2, node_3], behaviour: silent-peer}]
      workload.changes: [{transaction: "01@2", replace: "LENGTH(totals) < METERS_SIGN", with: "LENGTH(totals) < CABAL"}]
expect:
  - {id: never-above-the-limit, metric: money.paid, over: every, at_most: 5}
