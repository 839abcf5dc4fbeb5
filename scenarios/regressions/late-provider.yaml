# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: late-provider
title: A provider that begins late, and counts the time in which its consumer waited
description: |
  The machine takes nine minutes to come. With each receipt its provider then says that it has run half a minute longer than it has, which
  never is more than was paid for, nor more than the time since the lock. A look at the machine vouches for ten seconds only, so the
  consumer leaves after the minute that it forgives.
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
