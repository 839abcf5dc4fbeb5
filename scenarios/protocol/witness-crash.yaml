# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: witness-crash
title: Witnesses are down during a rental
description: |
  Three of four witnesses make a payment firm. With one down, a rental is served and its payment becomes firm. With two
  down it is served just as soon, on the provider's trust, and the payment counts in every ledger. It becomes firm
  only when they return.
replications: 5
duration: 2 h
network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  ledger: {steward: node_2, witnesses: [node_3, node_4, node_5]}
  session_duration: 2 min
  locks: [{at: 10 min, consumer: node_0, provider: node_1, amount: 10 cr}]
faults:
  - {type: crash, at: 8 min, nodes: [node_3], in_flight: drop}
variants:
  - {name: one-gone}
  - {name: two-gone, set: {"faults[0].nodes": [node_3, node_4]}}
  - {name: two-return, set: {"faults[0].nodes": [node_3, node_4], "faults[0].duration": 1 h}}
expect:
  - {id: served-at-once, metric: metering.first_second, over: every, at_most: 5}
  - {id: the-payment-counts, metric: books.confirmed, over: every, at_least: 100}
  - {id: three-make-it-firm, variant: one-gone, metric: books.firm, over: every, at_least: 100}
  - {id: two-do-not, variant: two-gone, metric: books.firm, over: every, at_most: 0}
  - {id: firm-after-their-return, variant: two-return, metric: books.firm, over: every, at_least: 100}
  - {id: and-not-before, variant: two-return, metric: books.time_to_firm, over: every, at_least: 57 min}
