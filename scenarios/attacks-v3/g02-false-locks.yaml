# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g02-false-locks
title: A consumer locks something else than it was offered
description: |
  The amount that the consumer asks for selects its lie.
replications: 1
duration: 8 min
attack:
  id: G2
  attacker: a listed consumer with a changed program
  idea: The consumer writes the lock, and the provider is paid by the lock.
  defence: A provider serves only for a lock that repeats its offer, and only once for each.
  happened:
    - {metric: sessions.begun, over: every, at_least: 3}
  resisted:
    - {id: only-the-true-lock-is-served, metric: sessions.served, over: every, at_most: 1}
  controls:
    - {variant: any-amount, without: offered-amount}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 1 min
  ledger: {admitted: [node_0]}
  metered:
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 1 h, limit: 1 cr}
  locks:
    - {at: 60 s, consumer: node_0, provider: node_1, amount: 0.9 cr}   # true
    - {at: 70 s, consumer: node_0, provider: node_1, amount: 1 cr}     # a tenth of the amount
    - {at: 80 s, consumer: node_0, provider: node_1, amount: 2 cr}     # its own price
    - {at: 90 s, consumer: node_0, provider: node_1, amount: 3 cr}     # an hour longer
    - {at: 100 s, consumer: node_0, provider: node_1, amount: 4 cr}    # without the meters
    - {at: 110 s, consumer: node_0, provider: node_1, amount: 5 cr}    # names another offer
    - {at: 120 s, consumer: node_0, provider: node_1, amount: 6 cr}    # in a session that it has not shown to be its own
    - {at: 130 s, consumer: node_0, provider: node_1, amount: 7 cr}    # asks for a lock of nothing
    - {at: 140 s, consumer: node_0, provider: node_1, amount: 500 cr}  # locks although the offer says never
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "00@2"
          replace: amount amount, rate offer.rate, start NOW() - CLOCK_SKEW, serve_until offer.serve_until
          with: |
            amount IF amount == 1000000 THEN 100000 ELSE amount,
            rate IF amount == 2000000 THEN 1000 ELSE offer.rate,
            start NOW() - CLOCK_SKEW,
            serve_until offer.serve_until + (IF amount == 3000000 THEN HOUR ELSE DURATION(0))
        - transaction: "00@2"
          replace: meters meters, offer HASH(offer)
          with: meters IF amount == 4000000 THEN [] ELSE meters, offer IF amount == 5000000 THEN offer.before ELSE HASH(offer)
        - {transaction: "00@2", replace: when END(lock) == offer.serve_until and, with: when}
        - transaction: "00@2"
          replace: store salt, provider, amount, rate_max, serve_until, meters
          with: |
            store provider, rate_max, serve_until, meters
            amount = IF amount == 7000000 THEN 0 ELSE amount
            salt = IF amount == 6000000 THEN RANDOM_BYTES(32) ELSE salt
        - {transaction: "00@2", replace: not gift and amount > 0 and amount <= next.free, with: not gift}
        - {transaction: "00@2", replace: and message.quote.offer.begins != NEVER, with: ""}
variants:
  - {name: false-locks}
  - name: rivals
    set: &rivals
      workload.locks:
        - &same {at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}
        - {at: 60 s, consumer: node_0, provider: node_1, amount: 2 cr}
        - {at: 60 s, consumer: node_0, provider: node_1, amount: 3 cr}
      attack.resisted: [{id: each-is-closed, metric: sessions.paid, over: every, at_least: 3}]
      workload.faulty[0].changes:
        - {transaction: "00@2", replace: when next.before == offer.before, with: when amount > 0}
        - {transaction: "00@2", replace: "rate offer.rate, start NOW() - CLOCK_SKEW,", with: "rate offer.rate, start offer.expires - OFFER_LIFE - CLOCK_SKEW,"}
        - {transaction: "00@2", replace: alone_from NOW() + ALONE_AFTER, with: alone_from offer.expires + ALONE_AFTER}
        - {transaction: "00@2", replace: and hear_lock(whole), with: and (hear_lock(whole) or amount > 0)}
  - name: one-lock-thrice    # requests of the same millisecond get the same offer
    set:
      <<: *rivals
      network.delay_law: {law: constant}
      network.contention: none
      workload.locks: [*same, *same, *same]
      attack.resisted: [{id: one-vm, metric: sessions.served, over: every, at_most: 1}]
  - name: no-grace-period    # a lock that is declined is closed at once, and not watched for hours
    set:
      workload.locks: [*same, {at: 70 s, consumer: node_0, provider: node_1, amount: 2 cr}, {at: 80 s, consumer: node_0, provider: node_1, amount: 3 cr}]
      workload.faulty[0].changes: [{transaction: "00@2", replace: offer.serve_until + lock_grace(), with: offer.serve_until}]
      attack.resisted: [{id: each-is-closed, metric: sessions.paid, over: every, at_least: 3}]
  - name: lock-of-an-accomplice    # the offer, and the advance that it asks for, were made for another account
    set:
      workload.locks: [*same]
      workload.ledger.admitted: [node_0, node_2]
      attack.happened: [{metric: traffic.messages.session, over: every, at_least: 7}]
      attack.resisted: [{id: not-served, metric: sessions.served, over: every, at_most: 0}]
      workload.faulty[0].nodes: [node_0, node_2]
      workload.faulty[0].changes:
        - transaction: "00@2"
          replace: composes Consumer.LOCKED
          with: |
            message ASK from Consumer to [Accomplice] (lock optional<MoneyLock>)
            message HELP from Accomplice to [Consumer] (before hash signature signature)
            actor Accomplice (
                state IDLE initial idle
                state HELPING idle
                state DONE terminal
                IDLE -> HELPING on ASK (
                    SEND(message.sender, HELP { before next_lock().before, signature SIGN("lock") })
                )
                HELPING -> DONE on ASK (
                    SEND(message.sender, HELP { before message.lock.before, signature SIGN("lock", HASH(message.lock)) })
                )
            )
            composes Consumer.LOCKED
        - transaction: "00@2"
          replace: CHECKING_FUNDS -> REQUESTING auto when
          with: |
            state PLOTTING idle
            CHECKING_FUNDS -> PLOTTING auto when amount > 0 (
                SEND(meters[0], ASK { lock null })
            )
            PLOTTING -> PLOTTING on HELP when lock == null (
                SEND(provider, LOCK_REQUEST { before message.before, line [] })
            )
            PLOTTING -> PLOTTING on OFFER (
                offer = message.quote.offer
                lock = { account meters[0], before offer.before, provider provider, amount amount, rate offer.rate, start NOW() - CLOCK_SKEW,
                    serve_until offer.serve_until + lock_grace(), witnesses [], alone_from NOW(), meters meters, offer HASH(offer) }
                SEND(meters[0], ASK)
            )
            PLOTTING -> FAILED on HELP (
                SEND(provider, LOCK_MADE { lock { lock lock, signature message.signature, witnessed [] } })
            )
            CHECKING_FUNDS -> REQUESTING auto when
  - name: flood    # a request every half second, for locks that are declined, so that the limit on open sessions does not bind
    set:
      duration: 2 min
      workload.locks: []
      workload.sessions: 60
      workload.arrivals: periodic
      workload.interval: 500 ms
      workload.roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
      attack.resisted: [{id: thirty-offers-a-minute, metric: sessions.paid, over: every, at_most: 46}]
      workload.amount: 0.1 cr
      workload.faulty[0].changes:
        - {transaction: "00@2", replace: offer.serve_until + lock_grace(), with: offer.serve_until}
        - {transaction: "00@2", replace: REQUESTING -> REQUESTING on timeout(RETRY), with: REQUESTING -> REQUESTING on timeout(RETRY) when gift}
  - name: any-amount
    set:
      workload.changes: [{transaction: "00@2", replace: and lock.amount == offer.amount, with: ""}]
expect:
  - {id: no-other-lock-is-taken, variant: false-locks, metric: sessions.paid, over: every, at_most: 1}
