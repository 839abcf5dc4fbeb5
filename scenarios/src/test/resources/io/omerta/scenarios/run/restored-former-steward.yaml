schema_version: 3
name: regression
title: "Become steward, and undo a payment of an earlier term"
replications: 1
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  moves:
    - {type: appoint, at: 0 s, witnesses: [thief, node_1]}
    - {type: pay, at: 8 min, name: entry1, by: thief, to: node_0, amount: 30 cr}
    - {type: restore, at: 10 min, node: node_0}
    - {type: pay, at: 20 min, name: entry2, by: thief, to: node_1, amount: 30 cr}
    - {type: seal, at: 20 min, by: thief, entry: entry2}
  challenge:
    challenge_version: 1
    name: v3-handover
    title: "Become steward, and undo a payment of an earlier term"
    world:
      nodes: 2
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 12 cr
      grace_days: 14
      offline:
        - node: 0
          from: 188 min
          until: 6 h
        - node: 1
          from: 164 min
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
  id: R-72c1a91b
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
