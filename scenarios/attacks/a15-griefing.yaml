# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a15-griefing
title: Consumers who ask for locks and never finish them
description: |
  Every other lock is requested by an attacker, which lets the cabal decide and then goes silent, or signs and hides its
  signature. The witnesses' reservations are released when the lock expires, and honest consumers get their locks
  meanwhile.
replications: 100
duration: 2 h
network: {preset: omerta, nodes: 14, loss: off}
workload:
  type: sessions
  until: lock
  sessions: 4
  interval: 30 s
  roles: {acquaintances: 13}
agents:
  members:
    - name: griefer
      nodes: [node_0, node_1]
      decides: {type: honest, sessions: 2, amount: 30 cr}
      turns: {first: 1 s, every: 1 min, count: 2}
      departures: [{type: withhold, messages: [LOCK_FOR_ACKNOWLEDGEMENT, LOCK_FINAL, LOCK_RELEASED]}]
variants:
  - {name: never-signs}
  - name: hides-its-signature
    set: {"agents.members[0].departures": [{type: withhold, messages: [LOCK_FINAL, LOCK_RELEASED]}]}
  - name: no-deadline
    set:
      workload.changes:
        - transaction: "00"
          replace: "AWAITING_FINAL -> RELEASING on timeout(LOCK_EXPIRY)"
          with: "AWAITING_FINAL -> RELEASING on timeout(ESCROW_FINALITY)"
attack:
  id: A15
  retired: >-
    In protocol v2, a lock holds only its owner's money, which is released an hour after the closing. Every run checks
    that sessions end in time.
  attacker: two consumers of fourteen, who ask for as many locks as all others together
  idea: |
    A lock is free until it is used. The attacker asks for locks that it never finishes, so that witnesses hold funds,
    and providers hold their VMs, for nothing.
  defence: |
    Every state has a timeout. Witnesses release an expired lock without the consumer, and they reserve only the
    attacker's own money, which it cannot lock twice.
  happened:
    - {metric: agents.departures, over: every, at_least: 4}
  resisted:
    - {property: ends-in-time}
    - {property: escrow-freed}
    - {id: honest-locks-are-made, metric: locks.made, over: interval, at_least: 0.95}
  controls:
    - {variant: no-deadline, without: deadlines}
  measures: {honest locks made: locks.made}
