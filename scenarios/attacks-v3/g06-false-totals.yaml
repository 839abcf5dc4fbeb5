# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g06-false-totals
title: A meter spoils the totals of the others
description: |
  The ledger takes the meters' totals only as a whole. One meter sends false ones every five seconds, while the consumer is offline. Two
  honest meters are offline for a while too, so that the VM pauses and needs their totals to go on.
replications: 1
duration: 14 min
attack:
  id: G6
  attacker: one of the five meters, with a changed program
  idea: A provider that keeps one false total or instruction can show no total any more, and pauses the VM.
  defence: In every state the provider checks each total, and the consumer's instruction that comes with it.
  happened:
    - {metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: the-vm-goes-on, metric: money.paid, over: every, at_least: 0.9}
  controls:
    - {variant: totals-of-any-lock, without: total-names-lock}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 11 min
  metered:
    without: [credit]
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 20 s, limit: 4 cr}
  locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}]
  faulty:
    - nodes: [node_2]
      changes:
        - &total
          transaction: "01@2"
          replace: actor Meter
          with: |
            function TOTAL(lock hash, meter peer_id, answered MachineCount, signature signature) -> MeterTotal (
                RETURN { lock lock, meter meter, total 1, answered answered, signature signature }
            )
            actor Meter
        - transaction: "01@2"
          replace: TOTALLED -> METERING auto (
          with: |
            state LYING idle
            TOTALLED -> LYING auto when answered != null
            LYING -> LYING on timeout(COUNT_SLACK) (
                # Of another lock, not signed, and with a count that the provider has not signed.
                SEND(provider, METER_TOTAL { total TOTAL(SESSION(), peer_id, answered, SIGN("meter", SESSION(), 1, HASH(answered))) })
                SEND(provider, METER_TOTAL { total TOTAL(lock_hash, peer_id, answered, SIGN("meter")) })
                answered = { ...answered, count answered.count + SHORT_CHECK }
                SEND(provider, METER_TOTAL { total TOTAL(lock_hash, peer_id, answered, SIGN("meter", lock_hash, 1, HASH(answered))) })
                answered = { ...answered, count answered.count - SHORT_CHECK }
            )
            TOTALLED -> METERING auto (
faults:
  - {type: pause, at: 100 s, duration: 10 min, nodes: [node_0]}
  - {type: pause, at: 4 min, duration: 3 min, nodes: [node_3, node_4]}
variants:
  - {name: false-totals}
  - name: forged-limit
    set:
      workload.faulty[0].changes:
        - *total
        - transaction: "01@2"
          replace: TOTALLED -> METERING auto (
          with: |
            state LYING idle
            TOTALLED -> LYING auto when answered != null
            LYING -> LYING on timeout(COUNT_SLACK) (
                SEND(provider, METER_TOTAL {
                    away { ...away, limit lock.amount },
                    total TOTAL(lock_hash, peer_id, answered, SIGN("meter", lock_hash, 1, HASH(answered)))
                })
            )
            TOTALLED -> METERING auto (
  - name: count-of-an-earlier-rental
    set:
      workload.locks:
        - {at: 1 s, consumer: node_0, provider: node_1, amount: 0.15 cr}
        - {at: 3 min, consumer: node_0, provider: node_1, amount: 5 cr}
      faults: [{type: pause, at: 4 min, duration: 9 min, nodes: [node_0]}]
      duration: 16 min
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: SIGNING -> TOTALLED auto (
          with: |
            SIGNING -> TOTALLED auto (
                answered = IF lock.amount == 5000000 THEN known_closing(lock.before).metered.totals[0].answered ELSE answered
  - name: total-of-an-outsider    # the consumer stands for any accomplice that the lock does not name as a meter
    set:
      workload.ledger.admitted: [node_0]
      workload.faulty[0].nodes: [node_0, node_2]
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: block SESSION_ATTESTED
          with: message PASS from Meter to [Meter] (provider peer_id away Away answered MachineCount) block SESSION_ATTESTED
        - transaction: "01@2"
          replace: TOTALLED -> METERING auto (
          with: |
            IDLE -> DONE on PASS (
                SEND(message.provider, METER_TOTAL { away message.away, total { lock message.away.lock, meter peer_id, total 1,
                    answered message.answered, signature SIGN("meter", message.away.lock, 1, HASH(message.answered)) } })
            )
            TOTALLED -> METERING auto (
                SEND(consumer, PASS)
  - name: confirms-for-all    # while the instruction to the others is lost
    set:
      workload.delivery: once
      faults:
        - {type: crash, at: 70 s, duration: 25 s, nodes: [node_3, node_4, node_5, node_6]}
        - {type: pause, at: 3 min, duration: 8 min, nodes: [node_0]}
      workload.faulty[0].changes:
        - transaction: "01@2"
          replace: ASKING -> METERING auto (
          with: |
            ASKING -> METERING auto (
                SEND(consumer, TAKEN_OVER { limit away.limit })
                SEND(consumer, TAKEN_OVER { limit away.limit })
                SEND(consumer, TAKEN_OVER { limit away.limit })
                SEND(consumer, TAKEN_OVER { limit away.limit })
  - name: repeated-instruction
    set:
      workload.ledger.admitted: [node_0]
      workload.faulty: [{nodes: [node_0], changes: [{transaction: "01@2", replace: "APPEND(taken, message.sender)", with: "tries = 0"}]}]
      faults: [{type: pause, at: 6 min, duration: 5 min, nodes: [node_0]}]
  - name: totals-of-any-lock
    set:
      workload.changes: [{transaction: "01@2", replace: RETURN total.lock == lock_hash and, with: RETURN}]
