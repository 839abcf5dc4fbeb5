# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: late-provider
title: A provider starts late and bills the waiting time
description: |
  The VM takes nine minutes to start. With each receipt, the provider then overstates its running time by 30 seconds,
  staying within both the amount paid and the time since the lock. Each check of the VM vouches for only ten seconds, so
  the consumer leaves once its one-minute tolerance is used up.
replications: 1
duration: 1 h
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: sessions
  session_duration: 5 min
  metered: {machines: {boot: 9 min, boot_failures: 0}}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 1 cr}
  faulty:
    - nodes: [node_1]
      behaviour: as-written
      changes:
        - transaction: "01@2"
          replace: "MACHINE_TIMEOUT = 300 seconds"
          with: "MACHINE_TIMEOUT = 600 seconds"
        - transaction: "01@2"
          replace: "STATE_EVERY = 3600 seconds"
          with: "STATE_EVERY = 5 seconds"
        - transaction: "01@2"
          replace: "told_at = NOW() SEND(consumer, MACHINE_STATE { lock lock_hash })"
          with: "told_at = NOW() SEND(consumer, MACHINE_STATE { lock lock_hash, count MIN(count * 4, count + DURATION(500)) })"
expect:
  - {id: the-consumer-leaves, metric: sessions.ended.unserved, over: every, at_least: 1}
