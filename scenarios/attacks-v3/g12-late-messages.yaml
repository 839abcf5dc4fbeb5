# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g12-late-messages
title: A peer delivers a genuine statement at a time of its choice
description: |
  The consumer loses its disk after a rental, and fetches the ledger again. Its provider then sends it the closing in three new sessions.
replications: 1
duration: 8 min
attack:
  id: G12
  attacker: a former provider or a meter, with a changed program
  idea: A signature says nothing about when, or how often, a statement is delivered.
  defence: A node takes a closing only in the session of its lock. A meter takes a new limit only from the consumer.
  happened:
    - {metric: sessions.begun, over: every, at_least: 4}
  resisted:
    - {id: one-record, metric: sessions.settled, over: every, at_most: 1}
  controls:
    - {variant: closings-in-any-session, without: closing-of-this-session}
    - {variant: limits-from-anybody, without: limit-from-consumer}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  metered: {without: [credit]}
  hourly_rate: 6 cr
  session_duration: 30 s
  ledger: {admitted: [node_1]}
  locks:
    - {at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}
    - &replay {at: 7 min, consumer: node_1, provider: node_2, amount: 1 cr}
    - *replay
    - *replay
  faulty:
    - nodes: [node_1]
      changes:
        - {transaction: "00@2", replace: CHECKING_FUNDS -> REQUESTING auto when, with: state ABANDONED terminal CHECKING_FUNDS -> ABANDONED auto when not gift CHECKING_FUNDS -> REQUESTING auto when}
        - {transaction: "00@2", replace: composes Consumer.GIVEN, with: "composes Consumer.ABANDONED -> 02 version 3 Provider.keep { consumer provider, lock_hash last_lock(provider) } composes Consumer.GIVEN"}
        - transaction: "02@3"
          replace: KEEPING -> KEEPING on rest
          with: |
            KEEPING -> KEEPING on rest
            KEEPING -> DONE auto when known_closing(lock_hash) != null (
                SEND(consumer, CLOSED { closing known_closing(lock_hash) })
            )
faults: [{type: crash, at: 3 min, duration: 10 s, nodes: [node_2], lose_durable_state: true}]
variants:
  - {name: closing-again}
  - name: late-limit    # three meters miss a raise, and hear it from a fourth minutes later, which would set their counts back
    set: &late
      network.nodes: 7
      duration: 14 min
      workload.session_duration: 12 min
      workload.ledger.admitted: [node_2]
      workload.locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}]
      workload.metered.away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 20 s, limit: 4 cr}
      # A scenario has one instruction for each rental. This stands for the owner's earlier one.
      workload.changes:
        - &earlier
          transaction: "00@2"
          replace: composes Consumer.GIVEN
          with: composes Consumer.DONE -> 01 version 2 Consumer.leave { limit 3000000, until serve_until } composes Consumer.GIVEN
      workload.delivery: once
      faults:
        - {type: drop-message, at: 79 s, duration: 12 min, from: node_0, to: node_4..node_6, probability: 1}
        - {type: pause, at: 90 s, duration: 11 min, nodes: [node_0]}
      attack.happened: [{metric: sessions.served, over: every, at_least: 1}]
      attack.resisted: [{id: no-pause, metric: metering.pauses, over: every, at_most: 0}]
      workload.faulty:
        - nodes: [node_2]
          changes:
            - transaction: "01@2"
              replace: composes Provider.SERVING -> 02 version 3 Provider.keep
              with: composes Meter.RAISED -> 01 version 2 Consumer.intrude
            - {transaction: "01@2", replace: ASKING -> METERING auto, with: state RAISED terminal METERING -> RAISED auto when away.limit == 4000000 ASKING -> METERING auto}
            - transaction: "01@2"
              replace: state BEGINNING
              with: |
                state BEGINNING
                state INTRUDING idle
                trigger intrude(lock MoneyLock, lock_hash hash, away Away, machine peer_id) in [IDLE]
                IDLE -> INTRUDING on intrude (
                    store lock, lock_hash, away, machine
                    salt = RANDOM_BYTES(1)
                    meters = lock.meters
                )
                INTRUDING -> INTRUDING on timeout(MACHINE_TIMEOUT) (
                    BROADCAST(meters, AWAY { lock known_lock(lock_hash) })
                )
  - name: closings-in-any-session
    set:
      workload.changes: [{transaction: "02@3", replace: "lock.provider and hear_closing(message.closing)", with: lock.provider}]
  - name: limits-from-anybody
    set:
      <<: *late
      workload.changes: [*earlier, {transaction: "01@2", replace: message.sender == consumer and message.away.limit, with: message.away.limit}]
