# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g04-false-counts
title: A provider lies about its VM's running time and about what meters have signed
description: |
  The provider serves three minutes at 6 credits an hour, and sends false reports beside the true ones.
replications: 1
duration: 12 min
attack:
  id: G4
  attacker: a provider with a changed program
  idea: The consumer signs for the running time and the meters' totals that the provider reports.
  defence: A count cannot exceed the time since the request, or what is paid plus a minute. Totals and closings must be signed for this lock.
  happened:
    - {metric: sessions.locked, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: no-more-than-was-served, metric: money.paid, over: every, at_most: 0.308}
  controls:
    - {variant: any-count, without: count-limit}
  measures: {return: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  metered: {without: [credit]}
  hourly_rate: 6 cr
  session_duration: 3 min
  ledger: {admitted: [node_1]}
  locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}]
  faulty:
    - nodes: [node_1]
      changes:
        - transaction: "01@2"
          replace: &serving SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count)
          with: |
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count) (
                SEND(consumer, MACHINE_STATE { lock lock_hash, count count + 50 * SHORT_CHECK })
            )
variants:
  - {name: more-than-has-passed}
  - name: more-than-is-paid
    set: &late
      workload.metered.machines: {boot: 4 min, boot_failures: 0}
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: &ready "STARTING -> CHECKING on ready ("
          with: |
            STARTING -> STARTING on timeout(PAUSED_EVERY) (
                SEND(consumer, MACHINE_STATE { lock lock_hash, count HOUR, machine peer_id, tunnel_key salt, endpoint "" })
            )
            STARTING -> CHECKING on ready (
        - transaction: "01@2"
          replace: *serving
          with: |
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count) (
                SEND(consumer, MACHINE_STATE { lock lock_hash, count count + 3 * AHEAD_MAX })
                SEND(consumer, MACHINE_STATE { lock lock_hash, count count + 3 * AHEAD_MAX, running false })
            )
  - name: less-than-nothing
    set:
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: *serving
          with: |
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count) (
                SEND(consumer, MACHINE_STATE { lock lock_hash, count DURATION(0) - HOUR })
            )
  - name: reports-to-a-sleeping-consumer    # stale reports must not make it hold its own sleep against the provider
    set:
      network.nodes: 7
      duration: 18 min
      workload.session_duration: 16 min
      workload.metered.away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 5 s, limit: 0.12 cr}
      faults: [{type: pause, at: 165 s, duration: 750 s, nodes: [node_0]}]
      attack.resisted: [{id: completed, metric: sessions.completed, over: every, at_least: 1}]
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: RUNNING -> CHECKING on timeout(LONG_CHECK)
          with: |
            RUNNING -> RUNNING on timeout(TELL_AGAIN) when NOW() > lock.start + 163 * SHORT_CHECK and NOW() < lock.start + 170 * SHORT_CHECK (
                SEND(consumer, MACHINE_STATE { lock lock_hash, metered null, running false })
                SEND(consumer, MACHINE_STATE { lock lock_hash, metered null })
                SEND(consumer, MACHINE_STATE { lock lock_hash })
            ) else -> RUNNING
            RUNNING -> CHECKING on timeout(LONG_CHECK)
  - name: pause-with-totals    # the consumer must not take it for the report of a running VM
    set:
      network.nodes: 7
      workload.metered.away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 5 s, limit: 0.12 cr}
      attack.resisted: [{id: the-pause-is-not-paid, metric: money.paid, over: every, at_most: 0.21}]
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: *serving
          with: |
            state STALLED idle
            STALLED -> ENDING on STOP ( reason = DONE )
            SERVING -> STALLED auto when count > 100 * SHORT_CHECK (
                SEND(consumer, MACHINE_STATE { lock lock_hash, running false })
            )
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count)
  - name: false-answers-to-meters    # while the consumer is gone; only its own receipts may be paid
    set:
      network.nodes: 7
      duration: 16 min
      workload.metered.away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 25 s, limit: 1 cr}
      workload.metered.lock_duration: 4 min
      faults: [{type: crash, at: 95 s, nodes: [node_0]}]
      attack.resisted: [{id: the-meters-sign-nothing, metric: money.paid, over: every, at_most: 0.06}]
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: RUNNING -> RUNNING on MACHINE_NONCE when
          with: |
            RUNNING -> RUNNING on MACHINE_NONCE when total > 0 (
                said = { lock lock_hash, meter peer_id, total 0, signature SIGN("vm"), answered { lock lock_hash, count count, signature SIGN("count", lock_hash, count) } }
                SEND(message.sender, MACHINE_ANSWER { nonce message.nonce, answer said.signature, answered said.answered })
                SEND(message.sender, MACHINE_ANSWER { nonce salt, answer vm_answer(SESSION(), message.nonce), answered said.answered })
                SEND(message.sender, MACHINE_ANSWER { nonce salt, answer null, answered said.answered })
            )
            RUNNING -> RUNNING on MACHINE_NONCE when
        - {transaction: "01@2", replace: RUNNING_OUT -> RUNNING_OUT on MACHINE_NONCE when, with: RUNNING_OUT -> RUNNING_OUT on MACHINE_NONCE when total == 0 and}
        - {transaction: "01@2", replace: PAUSED -> PAUSED on MACHINE_NONCE when, with: PAUSED -> PAUSED on MACHINE_NONCE when total == 0 and}
  - name: forged-totals
    set:
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: *serving
          with: |
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count) (
                SEND(consumer, MACHINE_STATE { lock lock_hash, metered {
                    away { lock lock_hash, limit lock.amount, until END(lock), served count, ahead ahead, signature SIGN("away") },
                    totals MAP([1, 2, 3], n => { lock lock_hash, meter peer_id, total lock.amount, signature SIGN("meter"),
                        answered { lock lock_hash, count HOUR, signature SIGN("count", lock_hash, HOUR) } })
                } })
            )
  - name: true-totals-false-count
    set:
      network.nodes: 7
      workload.metered.away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 5 s, limit: 0.2 cr}
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: *serving
          with: |
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count) (
                SEND(consumer, MACHINE_STATE { lock lock_hash, count HOUR })
            )
  - name: totals-of-an-earlier-rental
    set:
      network.nodes: 7
      workload.metered.away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 15 s, limit: 1 cr}
      workload.locks:
        - {at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}
        - {at: 5 min, consumer: node_0, provider: node_1, amount: 2 cr}
      attack.resisted: [{id: no-more-than-was-served, metric: money.paid, over: every, at_most: 0.46}]
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: *serving
          with: |
            SERVING -> ENDING auto when lock.amount == 2000000 and count > 2 * RECEIPT_EVERY ( reason = PROVIDER_LEAVES )
            SERVING -> RUNNING auto when lock.amount == 2000000 and total > 0 (
                SEND(consumer, MACHINE_STATE { lock lock_hash, metered known_closing(lock.before).metered })
            )
            SERVING -> RUNNING auto when left > LONG_CHECK and IS_TOLD(total, lock, ahead, count)
  - name: any-count
    set:
      <<: *late
      workload.changes: [{transaction: "01@2", replace: and count <= waited + COUNT_SLACK and count <= most + COUNT_SLACK, with: ""}]
