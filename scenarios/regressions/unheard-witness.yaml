# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: unheard-witness
title: One witness is Byzantine, and another never received the lock
description: |
  A consumer needs four of five witnesses to release an unused lock. One refuses to answer, and another does not know
  the lock.

  Guards against: the second witness staying silent too, so that the funds stay locked for ever.
replications: 1
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  until: lock
  roles: {consumers: [node_0], providers: [node_1], witnesses: [node_2, node_3, node_4, node_5, node_6], acquaintances: 6}
  parameters: {CANDIDATE_FLOOR: 5}
  locks: [{at: 1 s, consumer: node_0, provider: node_1, amount: 5 cr}]
faults:
  - {type: partition, at: 0 s, duration: 2 min, groups: [[node_6], others], in_flight: drop}
agents:
  members:
    - name: liar
      nodes: [node_5]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold, messages: [LOCK_RELEASE_VOTE]}]
expect:
  - {id: the-lock-is-made, metric: sessions.locked, over: every, at_least: 1}
  - {id: and-released, metric: sessions.released, over: every, at_least: 1}
