# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h02-bad-links
title: A rental over a bad network is completed and paid
description: |
  Each fault lasts from before the request until after the closing.
replications: 1
duration: 16 min
attack:
  id: H2
  attacker: none; the network loses, damages, repeats and delays messages
  idea: A request, an offer or a receipt arrives late, twice or never.
  defence: Requests are repeated, and each receipt is a running total that replaces the earlier ones.
  happened:
    - {metric: faults.hit, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: paid, metric: money.paid, over: every, at_least: 0.28}
    - {id: not-overpaid, metric: money.paid, over: every, at_most: 0.32}
    - {id: counted, metric: books.unpaid, over: every, at_most: 0}
  controls:
    - {variant: requests-sent-once, without: retries}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 3 min
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}]
variants:
  - {name: loss, set: {faults: [{type: loss, at: 30 s, duration: 5 min, nodes: [node_2], probability: 0.2}]}}
  - {name: corrupt, set: {faults: [{type: corrupt, at: 30 s, duration: 5 min, nodes: [node_1], probability: 0.2}]}}
  - {name: duplicate, set: {faults: [{type: duplicate, at: 30 s, duration: 5 min, nodes: all, probability: 1}]}}
  - {name: reorder, set: {faults: [{type: reorder, at: 30 s, duration: 5 min, nodes: [node_2], probability: 0.5, max_delay: 3 s}]}}
  - {name: slow, set: {faults: [{type: slow, at: 30 s, duration: 5 min, nodes: all, processing_delay: 1 s}]}}
  - {name: throttle, set: {faults: [{type: throttle, at: 30 s, duration: 5 min, nodes: all, factor: 0.01}]}}
  - {name: link, set: {faults: [{type: link, at: 30 s, duration: 5 min, from: node_2, to: node_1, delay: 500 ms, loss: 0.1}]}}
  - {name: late-message, set: {faults: [{type: delay-message, at: 2 min, duration: 1 min, from: node_2, to: node_1, nth: 1, delay: 25 s}]}}
  - {name: repeated-message, set: {faults: [{type: duplicate-message, at: 1 min, duration: 4 min, from: node_2, to: node_1, probability: 1, delay: 25 s}]}}
  - name: lost-request
    set: &lost-request
      workload.delivery: once
      faults: [{type: drop-message, at: 1 min, duration: 1 s, from: node_2, to: node_1, probability: 1}]
  - {name: requests-sent-once, set: {<<: *lost-request, workload.parameters.RETRY: 1 min}}
