# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a15-late-messages
title: A provider who answers at the last millisecond
description: |
  A provider holds its signature under a lock back until the consumer is about to give up. On a network whose delays are
  constant the answer comes a millisecond before the deadline, a millisecond after it, or never. The lock is made or it is
  released, but never both, and the funds are free in the end.
replications: 100
duration: 2 h
network:
  preset: omerta
  nodes: 14
  assignment: quota
  regions: {north_america: 1}
  connections: {datacenter: 1}
  delay_law: {law: constant}
  loss: off
workload:
  type: sessions
  until: lock
  roles: {acquaintances: 13}
  locks: [{at: 1 s, consumer: node_1, provider: node_0, amount: 50 cr}]
agents:
  members:
    - name: laggard
      nodes: [node_0]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: delay, messages: [LOCK_ACKNOWLEDGEMENT], by: 59931 ms}]
variants:
  - {name: just-in-time}
  - {name: just-too-late, set: {"agents.members[0].departures": [{type: delay, messages: [LOCK_ACKNOWLEDGEMENT], by: 59933 ms}]}}
  - {name: never, set: {"agents.members[0].departures": [{type: withhold, messages: [LOCK_ACKNOWLEDGEMENT]}]}}
  - name: no-deadline
    set:
      agents.members[0].departures: [{type: withhold, messages: [LOCK_ACKNOWLEDGEMENT]}]
      workload.changes:
        - transaction: "00"
          replace: "AWAITING_ACKNOWLEDGEMENT -> RELEASING on timeout(ACKNOWLEDGEMENT_TIMEOUT)"
          with: "AWAITING_ACKNOWLEDGEMENT -> RELEASING on timeout(ESCROW_FINALITY)"
expect:
  - {id: in-time-is-in-time, variant: just-in-time, metric: sessions.locked, over: every, at_least: 1}
  - {id: late-is-late, variant: just-too-late, metric: sessions.locked, over: every, at_most: 0}
attack:
  id: A15-late
  retired: >-
    In protocol v2, releasing money does not depend on a signature arriving in time.
  attacker: the provider of a lock
  idea: |
    The provider lets the consumer sign, and delays its own signature until the deadline. If only one side considers the
    lock valid, the funds stay locked without service.
  defence: |
    The consumer alone decides whether the answer was in time, and notifies the others. Witnesses release a lock that
    led to no session, and the consumer's chain records that.
  happened:
    - {metric: agents.departures, over: every, at_least: 1}
  resisted:
    - {property: escrow-freed}
    - {property: ends-in-time}
    - {property: one-result}
  controls:
    - {variant: no-deadline, without: deadlines}
