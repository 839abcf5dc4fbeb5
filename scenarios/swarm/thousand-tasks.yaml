# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: A batch job of a thousand tasks on fifty home computers under churn
description: |
  A consumer has 1,000 tasks of 20 minutes and rents up to 50 VMs, one per provider. The providers are home computers
  that alternate between hours online and offline, and lose their VMs when they go offline. The scenario measures the
  job's time, cost and lost work, without checkpoints and with one every five minutes. A replication takes a minute or
  two.

  Returning nodes fetch the statements that they missed. A provider that leaves during a session closes its lock when it
  returns.
replications: 3
duration: 3 d
x-homes: &homes [
  node_1, node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12, node_13,
  node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21, node_22, node_23, node_24, node_25,
  node_26, node_27, node_28, node_29, node_30, node_31, node_32, node_33, node_34, node_35, node_36, node_37,
  node_38, node_39, node_40, node_41, node_42, node_43, node_44, node_45, node_46, node_47, node_48, node_49,
  node_50]
network: {preset: omerta, nodes: 51, overlay: {type: complete}}
workload:
  type: sessions
  roles: {consumers: [node_0], providers: *homes, providers_known: 50}
  balance: 2000 cr
  amount: 8 cr
  hourly_rate: 2 cr
  metered:
    lock_duration: 4 h
    machines: {boot: 35 s, boot_failures: 0.01, breaks_after: 30 d}
    job: {consumer: node_0, tasks: 1000, work: 20 min, machines: 50}
variants:
  - {name: always-on}
  - {name: come-and-go, set: &churn {faults: [{type: churn, at: 0 s, nodes: *homes, session: 6 h, absence: 6 h, shape: 0.5, start: online}]}}
  - {name: with-checkpoints, set: {<<: *churn, workload.metered.job.checkpoint: 5 min}}
expect:
  - {id: no-task-fails, metric: job.failed, over: every, at_most: 0}
report: {lead: [job.time, job.cost, job.work_lost]}
