# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g14-unasked-witness
title: A peer checks a node's health
description: |
  No node does that by itself, but each has the role that answers. The amount selects what is wrong with the request.
replications: 1
duration: 90 s
attack:
  id: G14
  attacker: a peer with a changed program
  idea: Each answer makes a node read its ledger and sign a message.
  defence: A node answers only well-formed requests, only so many a minute, and repeats an answer only when the owner of the check asks.
  happened:
    - {metric: traffic.messages.session, over: every, at_least: 2}
  resisted:
    - {id: no-answer, metric: traffic.messages.session, over: every, at_most: 2}
  controls:
    - {variant: nonces-of-any-length, without: nonce-limit}
network: {preset: omerta, nodes: 4, loss: off}
workload:
  type: sessions
  session_duration: 1 min
  locks:
    - {at: 6 s, consumer: node_0, provider: node_1, amount: 11 cr}  # a check in a foreign session
    - {at: 7 s, consumer: node_0, provider: node_1, amount: 12 cr}  # with a long nonce
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "00@2"
          replace: CHECKING_FUNDS -> REQUESTING auto when
          with: |
            state ABANDONED terminal
            CHECKING_FUNDS -> ABANDONED auto when not gift (
                meters = IF amount == 11000000 THEN [provider, peer_id] ELSE IF amount == 12000000 THEN [provider, provider, provider] ELSE [provider]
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
  - name: fifty-checks
    set:
      workload.locks: []
      workload.sessions: 50
      workload.arrivals: periodic
      workload.interval: 10 ms
      workload.amount: 0.1 cr
      workload.roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
      attack.happened: [{metric: traffic.messages.session, over: every, at_least: 51}]
      attack.resisted: [{id: ten-a-minute, metric: traffic.messages.session, over: every, at_most: 60}]
  - name: fellow-witness    # all witnesses of a check know its id; one repeats the request to another, which would answer the owner
    set:
      attack.happened: [{metric: traffic.messages.session, over: every, at_least: 50}]
      attack.resisted: [{id: no-answers, metric: traffic.messages.session, over: every, at_most: 70}]
      workload.session_duration: 10 s
      workload.locks:
        - {at: 6 s, consumer: node_0, provider: node_1, amount: 1 cr}
        - {at: 25 s, consumer: node_0, provider: node_2, amount: 11 cr}  # checks node_1 and node_2
      workload.faulty:
        - nodes: [node_0]
          changes:
            - transaction: "00@2"
              replace: CHECKING_FUNDS -> REQUESTING auto when
              with: |
                state ABANDONED terminal
                CHECKING_FUNDS -> ABANDONED auto when amount == 11000000 (
                    meters = [provider, known_lock(last_lock(peer_id)).lock.provider]
                )
                CHECKING_FUNDS -> REQUESTING auto when
            - {transaction: "00@2", replace: composes Consumer.GIVEN, with: "composes Consumer.ABANDONED -> 05 version 2 Owner.check { witnesses meters } composes Consumer.GIVEN"}
            - {transaction: "05@2", replace: "BROADCAST(silent, HEALTH_NONCE)", with: ""}
        - nodes: [node_2]
          changes:
            - {transaction: "05@2", replace: RETRY = 5 seconds, with: RETRY = 1 seconds}
            - {transaction: "05@2", replace: invariant OneAnswerEach, with: composes Witness.ANSWERED -> 05 version 2 Owner.intrude invariant OneAnswerEach}
            - transaction: "05@2"
              replace: state COUNTING
              with: |
                state COUNTING
                state INTRUDING idle
                trigger intrude(owner peer_id, nonce bytes) in [IDLE]
                IDLE -> INTRUDING on intrude (
                    store nonce
                    salt = nonce
                    witnesses = [known_lock(last_lock(owner)).lock.provider]
                    tries = 0
                )
                INTRUDING -> INTRUDING on timeout(RETRY) when tries < 40 (
                    tries = tries + 1
                    BROADCAST(witnesses, HEALTH_NONCE)
                )
  - name: nonces-of-any-length
    set:
      workload.changes: [{transaction: "05@2", replace: and LENGTH(message.nonce) <= 32, with: ""}]
