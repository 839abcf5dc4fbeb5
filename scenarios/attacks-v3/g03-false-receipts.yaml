# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g03-false-receipts
title: A consumer pays with receipts that are worth nothing
description: |
  It pays truly for half a minute, and then stays on the VM for six.
replications: 1
duration: 12 min
attack:
  id: G3
  attacker: a listed consumer with a changed program
  idea: The provider runs the VM for the newest receipt, and shows it to the ledger only at the end.
  defence: In every state the provider checks a receipt's lock and signature, and pauses after an unpaid minute.
  happened:
    - {metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: a-minute-unpaid-at-most, metric: books.attacker_gain, over: every, at_most: 0.11}
  controls:
    - {variant: receipts-of-any-lock, without: receipt-names-lock}
  measures: {return: books.attacker_gain}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 6 min
  ledger: {admitted: [node_0]}
  locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 1 cr}]
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "01@2"
          replace: &receipt >-
            OWING -> SIGNED auto when total > 0 (
            SEND(provider, RECEIPT { receipt { lock lock_hash, total total, signature SIGN("receipt", lock_hash, total) } })
          with: |
            OWING -> SIGNED auto when total > 0 (
                SEND(provider, RECEIPT { receipt { lock lock_hash, total total, signature SIGN("receipt", lock_hash, MIN(total, 55000)) } })
        - &never-closes {transaction: "02@3", replace: "SIGNING -> CLOSING auto when keep_receipt(receipt)", with: "SIGNING -> UNCLOSED auto when total > 0 SIGNING -> CLOSING auto when keep_receipt(receipt)"}
variants:
  - {name: forged}
  - name: of-an-ended-lock
    set: &ended
      workload.locks:
        - {at: 1 min, consumer: node_0, provider: node_1, amount: 2 cr}
        - {at: 2 min, consumer: node_0, provider: node_1, amount: 1 cr}
      workload.faulty[0].changes:
        - {transaction: "01@2", replace: "TOLD -> SIGNING auto", with: "TOLD -> LEAVING auto when lock.amount == 2000000 ( reason = DONE ) TOLD -> SIGNING auto"}
        - transaction: "01@2"
          replace: *receipt
          with: |
            OWING -> SIGNED auto when total > 0 (
                SEND(provider, RECEIPT { receipt { lock lock.before, total total, signature SIGN("receipt", lock.before, total) } })
        - *never-closes
  - name: receipts-of-any-lock
    set:
      <<: *ended
      workload.changes: [{transaction: "01@2", replace: RETURN receipt.lock == lock_hash and, with: RETURN}]
