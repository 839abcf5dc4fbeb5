# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g05-intruding-meter
title: A meter speaks as the consumer and as the provider
description: |
  A meter knows the session's id. Every three seconds it tells the provider and the other meters that the consumer has stopped, and
  tells the consumer and the meters that the provider has. The consumer is offline for six minutes. The other meters sign for
  part of that time, and then the VM pauses.
replications: 1
duration: 14 min
attack:
  id: G5
  attacker: one of the five meters, with a changed program
  idea: A message names its sender's role, and anybody can sign one in any role.
  defence: Each party takes a stop or a report only from the peer that the lock names.
  happened:
    - {metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: the-meters-go-on, metric: money.paid, over: every, at_least: 0.85}
  controls:
    - {variant: anybody-stops, without: sender-check}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 10 min
  metered:
    without: [credit]
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 20 s, limit: 0.5 cr}
  locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}]
  faulty:
    - nodes: [node_2]
      changes:
        - transaction: "01@2"
          replace: composes Provider.SERVING -> 02 version 3 Provider.keep
          with: |
            composes Meter.METERING -> 01 version 2 Consumer.intrude
            composes Meter.METERING -> 01 version 2 Provider.intrude
        - transaction: "01@2"
          replace: SLEPT = 60 seconds
          with: LIE_EVERY = 3 seconds "How often" SLEPT = 60 seconds
        - transaction: "01@2"
          replace: state BEGINNING
          with: |
            state BEGINNING
            state INTRUDING idle
            trigger intrude(lock MoneyLock) in [IDLE]
            IDLE -> INTRUDING on intrude (
                provider = lock.provider
                meters = lock.meters
                reason = UNSERVED
            )
            INTRUDING -> INTRUDING on timeout(LIE_EVERY) (
                SEND(provider, STOP)
                BROADCAST(meters, STOP)
            )
        - transaction: "01@2"
          replace: state STARTING
          with: |
            state STARTING
            state INTRUDING idle
            trigger intrude(lock MoneyLock, lock_hash hash, machine peer_id, away Away) in [IDLE]
            IDLE -> INTRUDING on intrude (
                store lock_hash, machine, away
                consumer = lock.account
                meters = lock.meters
                reason = MACHINE_DIED
            )
            INTRUDING -> INTRUDING on timeout(LIE_EVERY) (
                SEND(consumer, STOPPED)
                BROADCAST(meters, STOPPED)
                SEND(consumer, MACHINE_STATE { lock lock_hash, count DURATION(0), running false, tunnel_key RANDOM_BYTES(1), endpoint "" })
                SEND(consumer, MACHINE_STATE { lock lock_hash, count DURATION(0), running false, tunnel_key RANDOM_BYTES(1), endpoint "",
                    metered { away away, totals [] } })
            )
faults: [{type: pause, at: 2 min, duration: 6 min, nodes: [node_0]}]
variants:
  - {name: all-rules}
  - name: chatter    # it repeats the consumer's instruction and sends empty receipts, so that others send for it
    set:
      duration: 7 min
      workload.session_duration: 5 min
      workload.metered.away.limit: 0.05 cr
      workload.delivery: once
      faults: [{type: pause, at: 4 min, duration: 90 s, nodes: [node_0]}]
      attack.resisted: [{id: no-answers, metric: traffic.messages.session, over: every, at_most: 422}]
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: composes Provider.SERVING -> 02 version 3 Provider.keep
          with: composes Meter.METERING -> 01 version 2 Consumer.intrude
        - transaction: "01@2"
          replace: state BEGINNING
          with: |
            state BEGINNING
            state INTRUDING idle
            trigger intrude(lock MoneyLock, lock_hash hash, away Away, machine peer_id) in [IDLE]
            IDLE -> INTRUDING on intrude (
                store lock, lock_hash, away, machine
                salt = RANDOM_BYTES(1)
            )
            INTRUDING -> INTRUDING on timeout(SHORT_CHECK) when NOW() > lock.start + 210 * SHORT_CHECK and NOW() < lock.start + 5 * AHEAD_MAX + RECEIPT_EVERY (
                SEND(lock.meters[1], AWAY { lock known_lock(lock_hash) })
                SEND(lock.provider, RECEIPT { receipt { lock lock_hash, total 0, signature away.signature } })
            ) else -> INTRUDING
  - name: anybody-stops
    set:
      workload.changes: [{transaction: "01@2", replace: "PAUSED -> ENDING on STOP when message.sender == consumer", with: "PAUSED -> ENDING on STOP"}]
