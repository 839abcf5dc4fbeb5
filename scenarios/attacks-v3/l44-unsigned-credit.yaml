# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l44-unsigned-credit
title: A consumer takes credit and never signs
description: |
  The provider trusts the consumer for 2 credits, which is 20 minutes. The consumer rents for an hour, asks for credit and signs nothing more.
  When that session is closed, it does the same again.
replications: 2
duration: 4 h
attack:
  id: L44
  attacker: a consumer with a changed program
  idea: A VM runs on credit without receipts, and its lock is firm, which frees any other charge to the provider's trust.
  defence: Credit is reserved from the provider's trust in that consumer. Only a receipt frees what was served.
  happened:
    - {id: it-gets-credit, metric: books.attacker_gain, over: every, at_least: 1.9}
  resisted:
    - {id: the-trust-once-and-a-minute-each, metric: books.attacker_gain, over: every, at_most: 2.21}
  controls:
    - {variant: any-credit, without: credit-limit}
    - {variant: freed-at-the-end, without: receipt-frees-credit}
  measures: {return: books.attacker_gain}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  session_duration: 70 min
  hourly_rate: 6 cr
  metered:
    dealt: 2 cr
    listed: [node_0, node_1]
    away: {after: 5 s, limit: 6 cr}
  locks:
    - {at: 2 min, consumer: node_2, provider: node_1, amount: 6 cr}
    - {at: 2 h, consumer: node_2, provider: node_1, amount: 6 cr}
  faulty:
    - nodes: [node_2]
      changes: [{transaction: "01@2", replace: "reached = running and is_connected(SESSION(), provider)", with: "reached = false"}]
variants:
  - {name: all-rules}
  - name: any-credit
    set:
      workload.changes: [{transaction: "01@2", replace: "THEN lend(lock_hash, wanted)", with: "THEN wanted"}]
  - name: freed-at-the-end
    set:
      workload.changes: [{transaction: "01@2", replace: "end_credit(lock_hash, owed)", with: "end_credit(lock_hash, 0)"}]
