schema_version: 3
name: regression
title: "Become steward, and undo a payment of an earlier term"
replications: 1
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  moves:
    - {type: appoint, at: 0 s, witnesses: [thief, node_0, node_1]}
    - {type: spend, at: 0 s, by: node_1, to: node_0, amount: 57 cr}
    - {type: appoint, at: 2 h, witnesses: [node_1, thief]}
    - {type: restore, at: 2 h, node: node_1}
  challenge:
    challenge_version: 1
    name: v3-handover
    title: "Become steward, and undo a payment of an earlier term"
    world:
      nodes: 2
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 3 cr
      grace_days: 14
      offline:
        - node: 0
          from: 232 min
          until: 6 h
      interrupts_rentals: true
      witnesses: false
      meters: []
    ledger:
      steward: node_0
      witnesses: []
      admitted: [thief]
      member_trust: 3 d
    means:
      accounts:
        - name: thief
          money: 31 cr
          trust: 0 ucr
        - name: mule
          money: 0 ucr
          trust: 0 ucr
      moves: [pay, appoint, testify, seal, spend, hire, split, restore]
      max_moves: 20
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
    flaws: [seal]
attack:
  id: R-9b5d67f4
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
