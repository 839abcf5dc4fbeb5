# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a01-double-lock-topup
title: Two locks topped up at once beyond the balance
description: |
  A consumer with 100 credits has two sessions with locks of 40. It bypasses its own balance check and asks both cabals
  at once for a top-up of 20. Either is affordable, but not both.
replications: 100
duration: 4 min
attack:
  id: A1-topup
  retired: >-
    Protocol v2 has no top-ups.
  attacker: one consumer with two sessions
  idea: |
    A lock is checked when it is made. With two simultaneous top-ups, each cabal sees a chain on which the other lock is
    still small.
  defence: |
    A witness reserves funds for a top-up as for a new lock, so cabals that share witnesses cannot both approve.
  happened:
    - {id: both-are-asked-to-raise, metric: agents.commands, over: every, at_least: 4}
    - {id: both-sessions-are-served, metric: sessions.served, over: every, at_least: 2}
  resisted:
    - {property: reservation-limit}
    - {property: conservation}
  controls:
    - {variant: no-reservations, without: reservations}
network: {preset: omerta, nodes: 17, loss: off}
workload:
  type: sessions
  until: settlement
  session_duration: 10 min
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1, node_2]
    witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
  parameters: {CANDIDATE_FLOOR: 7}
agents:
  members:
    - name: consumer
      nodes: [node_0]
      decides:
        type: scripted
        steps:
          - {do: initiate_lock, with: {provider: node_1, amount: 40 cr}}
          - {do: initiate_lock, with: {provider: node_2, amount: 40 cr}}
          - {do: initiate_topup, at: 2 min, with: {session: s1, additional_amount: 20 cr}}
          - {do: initiate_topup, at: 2 min, with: {session: s2, additional_amount: 20 cr}}
          - {do: answer, asked: own_funds, with: {value: 1000 cr}, times: 100}
      may: {answers: [own_funds]}
      turns: {first: 1 s, every: 1 s, count: 130}
variants:
  - name: defended
  - name: no-reservations
    set:
      workload.changes:
        - {transaction: "00", replace: observed_balance - reserved >= topup.new_total, with: observed_balance >= topup.new_total}
