# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: h05-clocks
title: A rental between wrong clocks is completed and paid
replications: 1
duration: 16 min
attack:
  id: H5
  attacker: none; one party's clock is wrong
  idea: An offer holds for a minute, and has expired by the other clock when it arrives.
  defence: Each party measures waiting and service by its own clock, and only the provider lets its offer expire.
  happened:
    - {metric: faults.hit, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.completed, over: every, at_least: 1}
    - {id: paid, metric: money.paid, over: every, at_least: 0.29}
    - {id: not-overpaid, metric: money.paid, over: every, at_most: 0.31}
    - {id: firm, metric: books.firm, over: every, at_least: 100}
  controls:
    - {variant: consumer-compares-clocks, without: own-clock}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 3 min
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}]
variants:
  - {name: consumer-ahead, set: {faults: &ahead [{type: clock, at: 0 s, nodes: [node_2], offset: 10 min}]}}
  - {name: provider-ahead, set: {faults: [{type: clock, at: 0 s, nodes: [node_1], offset: 10 min}]}}
  - {name: drift, set: {faults: [{type: clock, at: 0 s, nodes: [node_1], drift_ppm: 10000}]}}
  - name: consumer-compares-clocks
    set:
      faults: *ahead
      workload.changes: [{transaction: "00@2", replace: "or not HAS_COME(message.quote.offer.serve_until, NOW())", with: "or false"}]
