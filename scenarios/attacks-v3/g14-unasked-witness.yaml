# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g14-unasked-witness
title: A peer asks a node to witness a lock, or checks its health
description: |
  No node of protocol v3 does either by itself, but each has the roles that answer. The amount selects the request, and what is wrong with it.
replications: 1
duration: 90 s
attack:
  id: G14
  attacker: a peer with a changed program
  idea: Each answer makes a node read its ledger and sign a message.
  defence: A node answers only well-formed requests, and only so many a minute. It witnesses no lock.
  happened:
    - {metric: traffic.messages.session, over: every, at_least: 7}
  resisted:
    - {id: no-answer, metric: traffic.messages.session, over: every, at_most: 7}
  controls:
    - {variant: nonces-of-any-length, without: nonce-limit}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  session_duration: 1 min
  locks:
    - {at: 1 s, consumer: node_0, provider: node_1, amount: 1 cr}   # a proposal in a foreign session
    - {at: 2 s, consumer: node_0, provider: node_1, amount: 2 cr}   # of another account's lock
    - {at: 3 s, consumer: node_0, provider: node_1, amount: 3 cr}   # that starts in an hour
    - {at: 4 s, consumer: node_0, provider: node_1, amount: 4 cr}   # not signed
    - {at: 5 s, consumer: node_0, provider: node_1, amount: 5 cr}   # with nine earlier locks
    - {at: 6 s, consumer: node_0, provider: node_1, amount: 11 cr}  # a check in a foreign session
    - {at: 7 s, consumer: node_0, provider: node_1, amount: 12 cr}  # with a long nonce
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "00@2"
          replace: CHECKING_FUNDS -> REQUESTING auto when
          with: |
            CHECKING_FUNDS -> ABANDONED auto when amount > 10000000 or amount == 100000 (
                meters = IF amount == 11000000 THEN [provider, peer_id] ELSE IF amount == 12000000 THEN [provider, provider, provider] ELSE [provider]
            )
            CHECKING_FUNDS -> FAILED auto when not gift (
                lock = { account IF amount == 2000000 THEN provider ELSE peer_id, before next.before, provider provider, amount amount, rate 1,
                    start IF amount == 3000000 THEN NOW() + HOUR ELSE NOW() - CLOCK_SKEW, serve_until serve_until, witnesses [], alone_from NOW(),
                    meters [], offer next.before }
                whole = { lock lock, signature IF amount == 4000000 THEN SIGN("lock") ELSE SIGN("lock", HASH(lock)), witnessed [] }
                SEND(provider, LOCK_PROPOSED {
                    salt IF amount == 1000000 THEN RANDOM_BYTES(32) ELSE salt,
                    lock whole,
                    line IF amount == 5000000 THEN [whole, whole, whole, whole, whole, whole, whole, whole, whole] ELSE []
                })
            )
            CHECKING_FUNDS -> REQUESTING auto when
        - {transaction: "00@2", replace: composes Consumer.GIVEN, with: "composes Consumer.ABANDONED -> 05 version 2 Owner.check { witnesses meters } composes Consumer.GIVEN"}
        - transaction: "05@2"
          replace: IDLE -> ASKING on check when
          with: |
            IDLE -> FAILED on check when LENGTH(witnesses) > 0 (
                SEND(witnesses[0], HEALTH_NONCE {
                    salt IF LENGTH(witnesses) == 2 THEN RANDOM_BYTES(32) ELSE salt,
                    nonce IF LENGTH(witnesses) == 3 THEN RANDOM_BYTES(33) ELSE RANDOM_BYTES(16)
                })
            )
            IDLE -> ASKING on check when
variants:
  - {name: false-requests}
  - name: fifty-proposals
    set: &flood
      workload.locks: []
      workload.sessions: 50
      workload.arrivals: periodic
      workload.interval: 10 ms
      workload.amount: 6 cr
      workload.roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
      attack.happened: [{metric: traffic.messages.session, over: every, at_least: 51}]
      workload.parameters.SIGNED_FOR: 1 min
      attack.resisted:
        - {id: thirty-a-minute, metric: traffic.messages.session, over: every, at_most: 80}
        - {id: none-is-witnessed-and-kept, metric: sessions.timeouts, over: every, at_most: 0}
  - name: fifty-checks
    set:
      <<: *flood
      workload.amount: 0.1 cr
      attack.resisted: [{id: ten-a-minute, metric: traffic.messages.session, over: every, at_most: 60}]
  - name: nonces-of-any-length
    set:
      workload.changes: [{transaction: "05@2", replace: and LENGTH(message.nonce) <= 32, with: ""}]
