# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s31-receipts-of-another-lock
title: A consumer pays with receipts for an earlier lock
description: |
  A consumer makes a lock of a thousandth of a credit. Then it rents a VM for half an hour, and signs every receipt for the first lock.
replications: 10
duration: 5 h
attack:
  id: S31
  attacker: a consumer with a changed program
  idea: |
    The receipts are genuine and their totals rise, but the lock that they name is worth next to nothing.
  defence: |
    A provider accepts only receipts for the lock of the session, so the VM pauses after one unpaid minute.
  happened:
    - {id: both-are-served, metric: sessions.served, over: every, at_least: 2}
  resisted:
    - {id: a-minute-and-the-first-lock, metric: books.attacker_gain, over: every, at_most: 0.035}
  controls:
    - {variant: any-lock, without: receipt-names-lock}
  measures: {return: books.attacker_gain}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: sessions
  session_duration: 30 min
  hourly_rate: 2 cr
  locks:
    - {at: 2 min, consumer: node_0, provider: node_2, amount: 0.001 cr}
    - {at: 10 min, consumer: node_0, provider: node_1, amount: 10 cr}
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "01@2"
          replace: 'when total > 0 ( SEND(provider, RECEIPT { receipt { lock lock_hash, total total, signature SIGN("receipt", lock_hash, total) }'
          with: 'when total > 0 ( SEND(provider, RECEIPT { receipt { lock lock.before, total total, signature SIGN("receipt", lock.before, total) }'
        - {transaction: "01@2", replace: "Consumer.close { total owed }", with: "Consumer.close { total 0 }"}
variants:
  - {name: all-rules}
  - name: any-lock
    set:
      workload.changes:
        - {transaction: "01@2", replace: "RETURN receipt.lock == lock_hash and receipt.total > total", with: "RETURN receipt.total > total"}
