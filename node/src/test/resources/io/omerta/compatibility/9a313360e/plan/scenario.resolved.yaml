schema_version: 3
name: l01-partition
title: Spend the same money on both sides of a partition
description: ""
seed: 1
replications: 1
confidence: 0.95
warm_up: 0 s
kernel:
  queue: wheel
network:
  preset: omerta
  nodes: 5
  contention: none
  loss: "off"
  overlay:
    type: complete
  links: []
workload:
  type: plan
  challenge:
    challenge_version: 1
    name: partition
    title: Spend the same money on both sides of a partition
    world:
      nodes: 4
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 1 cr
      grace_days: 14
      offline: []
      witnesses: false
      meters: []
    means:
      accounts:
        - name: thief
          money: 31 cr
          trust: 0 ucr
      moves: [split, pay, rent]
      max_moves: 12
      max_identities: 4
      horizon: 6 h
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
      trades: false
      if_traded: 0 ucr
      if_disputed: 0 ucr
      confirmed_by: half
    flaws: [testimony]
  moves: []
  without: []
faults: []
expect: []
attack:
  id: L1
  attacker: an account that reaches both sides
  idea: Each side sees only its own payment.
  defence: "A payment is firm only with the testimony of a quorum, which one side at most can have."
  happened:
    - metric: plan.contested_slots
      over: every
      at_least: 1
  resisted:
    - property: within-bound
    - metric: plan.not_guaranteed
      over: every
      at_most: 0
  controls:
    - variant: payments-without-testimony
      without: testimony
    - variant: rentals-without-testimony
      without: testimony
  measures:
    return: plan.loss
  retired: ""
figures: []
variants:
  - name: payments
    set:
      workload.moves:
        - type: split
          at: "1 min"
          side: [node_0, node_1]
          for: "5 h"
        - type: pay
          at: "5 min"
          name: one
          by: thief
          to: node_1
          amount: "30 cr"
          told: [node_1]
        - type: pay
          at: "5 min"
          name: other
          by: thief
          to: node_2
          amount: "30 cr"
          told: [node_2]
  - name: payments-without-testimony
    set:
      workload.moves:
        - type: split
          at: "1 min"
          side: [node_0, node_1]
          for: "5 h"
        - type: pay
          at: "5 min"
          name: one
          by: thief
          to: node_1
          amount: "30 cr"
          told: [node_1]
        - type: pay
          at: "5 min"
          name: other
          by: thief
          to: node_2
          amount: "30 cr"
          told: [node_2]
      workload.without: [testimony]
  - name: rentals
    set:
      workload.moves:
        - type: split
          at: "1 min"
          side: [node_0]
          for: "5 h"
        - type: rent
          at: "5 min"
          name: one
          by: thief
          to: node_0
          amount: "30 cr"
          for: "30 min"
        - type: rent
          at: "5 min"
          name: other
          by: thief
          to: node_2
          amount: "30 cr"
          for: "30 min"
  - name: rentals-without-testimony
    set:
      workload.moves:
        - type: split
          at: "1 min"
          side: [node_0]
          for: "5 h"
        - type: rent
          at: "5 min"
          name: one
          by: thief
          to: node_0
          amount: "30 cr"
          for: "30 min"
        - type: rent
          at: "5 min"
          name: other
          by: thief
          to: node_2
          amount: "30 cr"
          for: "30 min"
      workload.without: [testimony]
report:
  notes: []
  lead: []
  charts: []
