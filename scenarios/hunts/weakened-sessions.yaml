# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: weakened-sessions
title: Fuzzing sessions with one rule removed
description: |
  Each variant removes one protocol rule, which ordinary runs hardly reveal. "omerta hunt" searches for an exploit with
  one Byzantine node, which alters or withholds messages, reuses genuine statements across sessions, and signs money
  statements under Sybil identities. In the last variant, with all rules, it should find nothing.
replications: 3
duration: 3 h
network: {preset: omerta, nodes: 6, loss: off, overlay: {type: random-regular, degree: 4}}
workload:
  type: sessions
  balance: 60 cr
  hourly_rate: 10 cr
  session_duration: 15 min
  metered: {lock_duration: 20 min, dealt: 1 cr}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}
    - {at: 3 min, consumer: node_2, provider: node_3, amount: 10 cr}
variants:
  # The fuzzer stops paying, which violates fair-pay.
  - name: served-unpaid-for-ten-minutes
    set:
      workload.changes:
        - transaction: "01@2"
          replace: "ELSE MOST_SERVED(total, lock.rate, lock.amount, ahead)"
          with: "ELSE MOST_SERVED(total, lock.rate, lock.amount, ahead) + DURATION(540)"
  # The fuzzer overstates its VM's running time, which violates fair-pay.
  - name: any-count-is-believed
    set:
      workload.changes:
        - transaction: "01@2"
          replace: "RETURN count >= DURATION(0) and count <= waited + COUNT_SLACK and count <= most + COUNT_SLACK"
          with: "RETURN count >= DURATION(0)"
        - transaction: "01@2"
          replace: "probed = MAX(probed, count - MAX(RECEIPT_EVERY, NOW() - looked_at))"
          with: ""
        - transaction: "01@2"
          replace: "or count - seen > FORGIVEN(count)"
          with: ""
  - {name: all-rules}
