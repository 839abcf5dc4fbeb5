# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g08-false-closings
title: A provider makes nodes record payments that never were
description: |
  When its VM starts, the provider sends a closing of an unknown lock and a forged one. At the end it sends its true closing to a node that has
  nothing to do with it.
replications: 1
duration: 6 min
attack:
  id: G8
  attacker: a provider with a changed program
  idea: A consumer ends its session for a closing, and writes it on its chain as paid.
  defence: A node takes a closing only of its own lock, and only if its ledger does.
  happened:
    - {metric: sessions.locked, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.ended.done, over: every, at_least: 1}
    - {id: one-record, metric: sessions.settled, over: every, at_most: 1}
  controls:
    - {variant: closings-of-any-account, without: own-lock}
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
  - name: closings-of-any-account
    set:
      workload.changes: [{transaction: "02@3", replace: and known_lock(message.closing.lock).lock.account == peer_id, with: ""}]
