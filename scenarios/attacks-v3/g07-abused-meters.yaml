# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g07-abused-meters
title: A party makes members work as meters for nothing, or poses as a meter
description: |
  The amount selects what is wrong with the consumer's instruction. A meter that took one would ask the provider and sign totals.
replications: 1
duration: 8 min
attack:
  id: G7
  attacker: a listed consumer with a changed program
  idea: One message makes a member keep a state machine and probe a provider, for up to a day.
  defence: A meter begins only for a signed lock that names it, on a signed instruction that has not expired, in the sender's own session.
  happened:
    - {metric: sessions.begun, over: every, at_least: 6}
  resisted:
    - {id: no-meter-works, metric: sessions.steps, over: every, at_most: 156}
  controls:
    - {variant: instructions-never-expire, without: expiry}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 20 s
  ledger: {admitted: [node_0]}
  metered:
    without: [credit]
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 5 s, limit: 0.5 cr}
  locks:
    - {at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}   # not shown to be its session
    - {at: 65 s, consumer: node_0, provider: node_1, amount: 2 cr}   # of another lock
    - {at: 70 s, consumer: node_0, provider: node_1, amount: 3 cr}   # expired
    - {at: 75 s, consumer: node_0, provider: node_1, amount: 4 cr}   # not signed
    - {at: 80 s, consumer: node_0, provider: node_1, amount: 5 cr}   # the lock is not signed
    - {at: 85 s, consumer: node_0, provider: node_1, amount: 6 cr}   # to a member that the lock does not name
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "01@2"
          replace: BROADCAST(missing, AWAY { lock whole })
          with: |
            missing = IF lock.amount == 6000000 THEN [provider] ELSE meters
            whole = IF lock.amount == 5000000 THEN { ...whole, lock { ...lock, rate 1 } } ELSE whole
            away = { ...away, lock IF lock.amount == 2000000 THEN SESSION() ELSE HASH(whole.lock), until IF lock.amount == 3000000 THEN begun_at ELSE away.until }
            BROADCAST(missing, AWAY {
                salt IF lock.amount == 1000000 THEN RANDOM_BYTES(32) ELSE salt,
                away { ...away, signature SIGN("away", away.lock, IF lock.amount == 4000000 THEN 0 ELSE away.limit, away.until, away.served, away.ahead) },
                lock whole
            })
        - {transaction: "01@2", replace: "SEND(provider, STOP) BROADCAST(meters, STOP)", with: ""}
variants:
  - {name: all-rules}
  - name: flood    # 50 true instructions within 25 seconds, for locks that no provider has offered
    set:
      duration: 45 s
      workload.locks: []
      workload.sessions: 50
      workload.arrivals: periodic
      workload.interval: 500 ms
      workload.amount: 0.1 cr
      workload.roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
      attack.resisted: [{id: thirty-a-minute, metric: sessions.steps, over: every, at_most: 1130}]
      workload.faulty[0].changes:
        - {transaction: "00@2", replace: DRAFTING auto when gift and, with: DRAFTING auto when}
        - transaction: "01@2"
          replace: BEGINNING -> AWAITING_MACHINE auto when
          with: |
            BEGINNING -> AWAITING_MACHINE auto when total == 0 (
                meters = lock.meters
                BROADCAST(meters, AWAY { lock whole, machine peer_id, away { lock lock_hash, limit 1, until END(lock), served count, ahead ahead,
                    signature SIGN("away", lock_hash, 1, END(lock), count, ahead) } })
            )
            BEGINNING -> AWAITING_MACHINE auto when
  - name: instruction-of-an-ended-rental    # its provider passes it on in a session of its own, which the consumer cannot stop
    set:
      workload.ledger.admitted: [node_1]
      workload.locks:
        - {at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}
        - {at: 2 min, consumer: node_1, provider: node_0, amount: 1 cr}
      attack.happened: [{metric: sessions.begun, over: every, at_least: 2}]
      attack.resisted: [{id: no-meter-works-again, metric: sessions.steps, over: every, at_most: 72}]
      workload.faulty:
        - nodes: [node_1]
          changes:
            - transaction: "01@2"
              replace: BROADCAST(missing, AWAY { lock whole })
              with: |
                BROADCAST(missing, AWAY { lock known_lock(last_lock(provider)), away known_closing(last_lock(provider)).metered.away })
  - name: provider-confirms    # as a meter of a rental that has none
    set: &no-meters
      network.nodes: 3
      workload.metered: {}
      workload.ledger.admitted: [node_1]
      workload.locks: [{at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}]
      attack.happened: [{metric: sessions.locked, over: every, at_least: 1}]
      attack.resisted: [{id: completed, metric: sessions.completed, over: every, at_least: 1}]
      workload.faulty:
        - nodes: [node_1]
          changes:
            - {transaction: "01@2", replace: composes Provider.ENDED, with: composes Provider.RUNNING -> 01 version 2 Meter.pose composes Provider.ENDED}
            - transaction: "01@2"
              replace: state ASKING
              with: |
                state ASKING
                trigger pose(consumer peer_id) in [IDLE]
                IDLE -> DONE on pose (
                    SEND(consumer, TAKEN_OVER { limit 1 })
                )
  - name: consumer-asks    # and stops paying, so that the VM runs, runs out and pauses; each answer would cost two signatures
    set:
      <<: *no-meters
      duration: 4 min
      workload.session_duration: 2 min
      attack.happened: [{metric: sessions.served, over: every, at_least: 1}]
      workload.ledger.admitted: [node_0]
      attack.resisted: [{id: no-answers, metric: traffic.messages.session, over: every, at_most: 114}]
      workload.faulty[0].nodes: [node_0]
      workload.faulty[0].changes:
        - {transaction: "01@2", replace: OWING -> SIGNED auto when total > 0, with: OWING -> SIGNED auto when total > 0 and count < 2 * RECEIPT_EVERY}
        - {transaction: "01@2", replace: composes Provider.ENDED, with: composes Consumer.TOLD -> 01 version 2 Meter.pose composes Provider.ENDED}
        - transaction: "01@2"
          replace: state ASKING
          with: |
            state ASKING
            state POSING
            trigger pose(provider peer_id, lock MoneyLock) in [IDLE]
            IDLE -> POSING on pose (
                store provider, lock
            )
            POSING -> POSING on timeout(SHORT_CHECK) when NOW() < lock.start + 150 * SHORT_CHECK (
                SEND(provider, MACHINE_NONCE { nonce RANDOM_BYTES(1) })
            ) else -> DONE
  - name: instructions-never-expire
    set:
      workload.changes: [{transaction: "01@2", replace: and now <= away.until, with: ""}]
