# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g08-false-closings
title: A peer makes nodes record payments that never were, or close locks too early
description: |
  When its VM starts, the provider sends a closing of an unknown lock and a forged one. At the end it sends its true closing to a node that has
  nothing to do with it.
replications: 1
duration: 6 min
attack:
  id: G8
  attacker: a provider, a consumer or a bystander with a changed program
  idea: A consumer ends its session for a closing, and writes it on its chain as paid.
  defence: A node takes a closing only of its own lock, and only if its ledger does. A provider closes only for a lock's account, in the lock's session.
  happened:
    - {metric: sessions.locked, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.ended.done, over: every, at_least: 1}
    - {id: one-record, metric: sessions.settled, over: every, at_most: 1}
  controls:
    - {variant: unchecked-closings, without: closing-check}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 1 min
  ledger: {admitted: [node_1]}
  metered:
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 1 h, limit: 1 cr}
  locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 1 cr}]
  faulty:
    - nodes: [node_1]
      changes:
        - transaction: "02@3"
          replace: store salt, consumer, lock_hash
          with: |
            store salt, consumer, lock_hash
            SEND(consumer, CLOSED { closing { lock SESSION(), total 0, receipt null, metered null, signature SIGN("closing", SESSION(), 0) } })
            SEND(consumer, CLOSED { closing { lock lock_hash, total 500000, receipt null, metered null, signature SIGN("closing", lock_hash, 500000) } })
        - transaction: "02@3"
          replace: APPEND(chain, MONEY_CLOSED)
          with: |
            APPEND(chain, MONEY_CLOSED)
            SEND(known_lock(lock_hash).lock.meters[0], CLOSED)
variants:
  - {name: all-rules}
  - name: forged-answer
    set:
      attack.resisted: [{id: no-record, metric: sessions.settled, over: every, at_most: 0}]
      workload.faulty[0].changes:
        - transaction: "02@3"
          replace: closing != null and hear_closing(closing) (
          with: |
            closing != null (
                closing = { ...closing, total 1000000 }
  - name: bystander-asks-first    # with a lock from the ledger that has not reached its provider's session, to bind it to another
    set:
      workload.ledger.admitted: [node_2]
      workload.locks:
        - {at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}
        - {at: 64 s, consumer: node_2, provider: node_0, amount: 1 cr}
        - {at: 66 s, consumer: node_2, provider: node_0, amount: 1 cr}
        - {at: 68 s, consumer: node_2, provider: node_0, amount: 1 cr}
      faults: [{type: delay-message, at: 59 s, duration: 11 s, from: node_0, to: node_1, probability: 1, delay: 3 s}]
      workload.faulty[0].nodes: [node_2]
      workload.faulty[0].changes:
        - transaction: "00@2"
          replace: CHECKING_FUNDS -> REQUESTING auto when
          with: |
            state UNWANTED terminal
            CHECKING_FUNDS -> UNWANTED auto when known_lock(last_lock(provider)) != null (
                whole = known_lock(last_lock(provider))
                lock_hash = HASH(whole.lock)
                provider = whole.lock.provider
            )
            CHECKING_FUNDS -> REQUESTING auto when gift and
        - &closes {transaction: "00@2", replace: composes Consumer.GIVEN, with: "composes Consumer.UNWANTED -> 02 version 3 Consumer.close { total 0 } composes Consumer.GIVEN"}
  - name: from-another-session    # of the same consumer, while the VM runs
    set:
      workload.ledger.admitted: [node_0]
      workload.locks:
        - {at: 60 s, consumer: node_0, provider: node_1, amount: 1 cr}
        - {at: 85 s, consumer: node_0, provider: node_1, amount: 1 cr}
      attack.happened: &two [{metric: sessions.begun, over: every, at_least: 2}]
      attack.resisted: [{id: the-vm-goes-on, metric: money.paid, over: every, at_least: 0.095}]
      workload.faulty[0].nodes: [node_0]
      workload.faulty[0].changes:
        - transaction: "00@2"
          replace: CHECKING_FUNDS -> REQUESTING auto when
          with: |
            state UNWANTED terminal
            CHECKING_FUNDS -> UNWANTED auto when known_lock(last_lock(peer_id)) != null (
                whole = known_lock(last_lock(peer_id))
                lock_hash = HASH(whole.lock)
            )
            CHECKING_FUNDS -> REQUESTING auto when
        - *closes
  - name: flood    # forged receipts for four seconds, each of which costs signature checks, and then true ones that show who is still heard
    set: &flood
      network.nodes: 3
      duration: 5500 ms
      workload.metered: {}
      workload.ledger.admitted: [node_0]
      workload.locks: []
      workload.sessions: 50
      workload.arrivals: periodic
      workload.interval: 100 ms
      workload.amount: 0.1 cr
      workload.roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
      attack.happened: *two
      attack.resisted: [{id: thirty-a-minute, metric: sessions.paid, over: every, at_most: 3}]
      workload.faulty[0].nodes: [node_0]
      workload.faulty[0].changes:
        - &unasked {transaction: "00@2", replace: DRAFTING auto when gift and, with: DRAFTING auto when}
        - &unwanted {transaction: "00@2", replace: WHOLE -> GIVEN, with: state UNWANTED terminal WHOLE -> UNWANTED auto when amount > 0 WHOLE -> GIVEN}
        - *closes
        - {transaction: "02@3", replace: 'SIGN("receipt", lock_hash, total)', with: 'SIGN("receipt", lock_hash, IF next_lock().free > 96000000 THEN 1 ELSE total)'}
  - name: foreign-session    # one that the sender has not shown to be its own
    set:
      <<: *flood
      workload.sessions: 3
      attack.resisted: [{id: no-closing, metric: sessions.paid, over: every, at_most: 0}]
      workload.faulty[0].changes:
        - *unasked
        - *unwanted
        - *closes
        - {transaction: "02@3", replace: "store salt, provider, whole, lock_hash, total", with: "store provider, whole, lock_hash, total salt = RANDOM_BYTES(32)"}
  - name: unchecked-closings
    set:
      workload.changes: [{transaction: "02@3", replace: "lock.provider and hear_closing(message.closing)", with: lock.provider}]
