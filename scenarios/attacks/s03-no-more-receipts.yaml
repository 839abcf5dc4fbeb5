# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s03-no-more-receipts
title: A consumer stops signing receipts, with 5 % message loss
description: |
  VMs run for two hours. One consumer stops signing at a random moment and keeps its VM. The VMs of honest consumers must not
  pause. In the control, receipts come only every 30 seconds.
replications: 3
duration: 160 min
faults: [{type: loss, at: 0 s, duration: 160 min, nodes: all, probability: 0.05}]
attack:
  id: S3
  attacker: a consumer that stops signing at any second
  idea: |
    The VM runs until its provider notices.
  defence: |
    A VM pauses after one unpaid minute. Receipts come every ten seconds, so loss must take six in a row to pause an honest one.
  happened:
    - {id: machines-run, metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: a-minute-at-most, metric: metering.unpaid, over: every, at_most: 61}
    - {id: honest-machines-do-not-pause, metric: metering.pauses, over: every, at_most: 0}
  controls:
    - {variant: receipts-every-30-seconds, without: six-receipts-a-minute}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: sessions
  session_duration: 2 h
  balance: 100 cr
  hourly_rate: 2 cr
  metered: {lock_duration: 150 min}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}
    - {at: 2 min, consumer: node_2, provider: node_3, amount: 10 cr}
    - {at: 3 min, consumer: node_1, provider: node_4, amount: 10 cr}
    - {at: 3 min, consumer: node_3, provider: node_4, amount: 10 cr}
    - {at: 4 min, consumer: node_4, provider: node_1, amount: 10 cr}
  faulty: [{nodes: [node_0], behaviour: unpaying-consumer}]
variants:
  - {name: receipts-every-10-seconds}
  - {name: receipts-every-30-seconds, set: {workload.parameters: {RECEIPT_EVERY: 30 s}}}
