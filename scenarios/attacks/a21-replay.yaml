# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: a21-replay
title: Messages repeated, moved, changed and cut on the wire
description: |
  An attacker who has the network, but no node and no key, hears every message of four whole lives of sessions. Beside each
  it sends something of its own making in the name of an honest peer. Everything that it sends is refused, for the
  reason that the table shows, and the sessions come to their end as ever.
replications: 20
duration: 12 min
network: {preset: omerta, nodes: 8, loss: off, overlay: {type: random-regular, degree: 4}}
workload:
  type: sessions
  sessions: 4
  interval: 20 s
  session_duration: 4 min
  metered: {with_witnesses: all}
  wire:
    ways: [replay, redirect, renumber, transplant, alter, truncate, extend, noise]
    share: 1
variants:
  - {name: signed}
  - {name: signatures-unverified, set: {workload.signer: unverified}}
expect:
  - {id: sessions-go-on, variant: signed, metric: sessions.settled, over: every, at_least: 4}
attack:
  id: A21
  attacker: somebody who has the network, but no node and no key
  idea: |
    Old messages are sent again as they were, to others, under a new number, or as part of another session; new ones with one
    bit turned, cut off, or with bytes behind them. If a machine takes one of them twice, a vote counts twice or a payment is
    made twice.
  defence: |
    The signature covers the session, the recipient, the role, a number and the hash of the contents. Each machine remembers
    the numbers that it has seen, and an ended session is not begun again.
  happened:
    - {id: old-ones-repeated, metric: refused.replayed, over: every, at_least: 1}
    - {id: messages-tampered-with, metric: wire.messages, over: every, at_least: 100}
  resisted:
    - {property: taken-once}
    - {property: steps-hold}
    - {property: only-liars-accused}
  controls:
    - {variant: signatures-unverified, without: signatures}
  measures: {tampered messages: wire.messages}
