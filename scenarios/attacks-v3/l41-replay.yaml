# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l41-replay
title: Messages replayed, redirected, altered and truncated in transit
description: |
  A network attacker without a node or key reads every message of four complete sessions. For each, it sends a tampered
  one with a spoofed sender. All are rejected, for the reasons in the table, and the sessions complete normally.
replications: 1
duration: 6 min
network: {preset: omerta, nodes: 8, loss: off, overlay: {type: random-regular, degree: 4}}
workload:
  type: sessions
  sessions: 4
  interval: 20 s
  session_duration: 2 min
  wire:
    ways: [replay, redirect, renumber, transplant, alter, truncate, extend, noise]
    share: 1
variants:
  - {name: signed}
  # Without "alter": each unverified statement with a flipped bit would be a new one, which the ledgers spread without end.
  - name: signatures-unverified
    set: {workload.signer: unverified, workload.wire.ways: [replay, redirect, renumber, transplant, truncate, extend, noise]}
expect:
  - {id: sessions-go-on, variant: signed, metric: sessions.settled, over: every, at_least: 4}
attack:
  id: L41
  attacker: a network attacker without a node or key
  idea: |
    Old messages are replayed unchanged, to other nodes, with a new number or in another session. New ones get a flipped
    bit, are truncated or have bytes appended. If a state machine accepts one twice, a vote or payment counts twice.
  defence: |
    The signature covers the session, the recipient, the role, a number and the hash of the contents. Each state machine
    remembers the numbers that it has seen, and an ended session is not reopened.
  happened:
    - {id: old-ones-repeated, metric: refused.replayed, over: every, at_least: 1}
    - {id: messages-tampered-with, metric: wire.messages, over: every, at_least: 100}
  resisted:
    - {property: taken-once}
    - {property: steps-hold}
  controls:
    - {variant: signatures-unverified, without: signatures}
  measures: {tampered messages: wire.messages}
