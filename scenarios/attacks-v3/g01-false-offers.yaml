# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g01-false-offers
title: A provider offers something else than it was asked for
description: |
  The consumer asks thirteen times. The amount selects the provider's lie. Any lock would cost a fee and tie up money for two weeks.
replications: 1
duration: 6 min
attack:
  id: G1
  attacker: a provider with a changed program
  idea: The consumer builds its lock from the offer, which the provider writes.
  defence: The consumer signs only for a live, signed offer of what it asked for, and only for money that it has.
  happened:
    - {metric: sessions.begun, over: every, at_least: 13}
  resisted:
    - {id: no-lock, metric: statements.count, over: every, at_most: 0}
    - {id: no-haggling, metric: sessions.steps, over: every, at_most: 29}
    - {id: each-fails-at-once, metric: sessions.failed, over: every, at_least: 13}
  controls:
    - {variant: unsigned-offers-count, without: offer-signature}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  balance: 100 cr
  locks:
    - {at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}     # in another provider's name
    - {at: 70 s, consumer: node_0, provider: node_1, amount: 2 cr}     # for another consumer
    - {at: 80 s, consumer: node_0, provider: node_1, amount: 3 cr}     # after another entry
    - {at: 90 s, consumer: node_0, provider: node_1, amount: 4 cr}     # twice the amount
    - {at: 100 s, consumer: node_0, provider: node_1, amount: 5 cr}    # an hour longer
    - {at: 110 s, consumer: node_0, provider: node_1, amount: 6 cr}    # ends before the lock starts
    - {at: 120 s, consumer: node_0, provider: node_1, amount: 7 cr}    # expired and over
    - {at: 130 s, consumer: node_0, provider: node_1, amount: 8 cr}    # itself as the meter
    - {at: 140 s, consumer: node_0, provider: node_1, amount: 9 cr}    # never begins
    - {at: 150 s, consumer: node_0, provider: node_1, amount: 10 cr}   # not signed
    - {at: 160 s, consumer: node_0, provider: node_1, amount: 500 cr}  # more than the consumer has
    - {at: 170 s, consumer: node_0, provider: node_1, amount: 11 cr}   # ten times the price
    - {at: 180 s, consumer: node_0, provider: node_1, amount: 12 cr}   # an hour to be paid ahead
  faulty:
    - nodes: [node_1]
      changes:
        - transaction: "00@2"
          replace: >-
            provider peer_id, consumer consumer, before before, amount amount, rate rate, serve_until serve_until, meters meters,
            ahead ahead_asked(consumer, rate), begins IF has_room(consumer, serve_until)
            THEN would_begin(DRAFT(consumer, peer_id, before, amount, rate, NOW(), serve_until)) ELSE NEVER, expires NOW() + OFFER_LIFE,
          with: |
            provider IF amount == 1000000 THEN consumer ELSE peer_id,
            consumer IF amount == 2000000 THEN peer_id ELSE consumer,
            before IF amount == 3000000 THEN HASH(before) ELSE before,
            amount IF amount == 4000000 THEN 2 * amount ELSE amount,
            rate IF amount == 11000000 THEN 10 * rate ELSE rate,
            serve_until IF amount == 5000000 THEN serve_until + HOUR
                ELSE IF amount == 6000000 THEN NOW() - HOUR
                ELSE IF amount == 7000000 THEN NOW() - RETRY ELSE serve_until,
            meters IF amount == 8000000 THEN [peer_id] ELSE meters,
            ahead IF amount == 12000000 THEN HOUR ELSE DURATION(0),
            begins IF amount == 9000000 THEN NEVER ELSE AT_ONCE,
            expires IF amount == 7000000 THEN NOW() - RETRY ELSE NOW() + OFFER_LIFE,
        - transaction: "00@2"
          replace: signature = SIGN("offer", HASH(offer))
          with: signature = SIGN("offer", IF amount == 10000000 THEN before ELSE HASH(offer))
variants:
  - {name: all-rules}
  - name: unsigned-offers-count
    set:
      workload.changes: [{transaction: "00@2", replace: 'and VERIFY(provider, quote.signature, "offer", HASH(quote.offer))', with: ""}]
