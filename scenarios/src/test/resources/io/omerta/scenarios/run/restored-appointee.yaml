schema_version: 3
name: restored-appointee
title: Go on signing after the members have appointed another steward
replications: 1
network: {preset: omerta, nodes: 3, loss: off, contention: none}
workload:
  type: plan
  moves:
    - {type: pay, at: 0 s, name: lock1, by: founder, to: founder, amount: 6 cr}
    - {type: appoint, at: 6 h, witnesses: [node_1, founder]}
    - {type: restore, at: 6 h, node: node_1}
  challenge:
    challenge_version: 1
    name: v3-former-steward
    title: Go on signing after the members have appointed another steward
    world:
      nodes: 2
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 5 cr
      allowance: 6 cr
      grace_days: 14
      offline:
        - node: 0
          from: 53 min
          until: 6 h
        - node: 1
          from: 2 min
          until: 6 h
      interrupts_rentals: true
      meters: []
    ledger:
      steward: founder
      witnesses: []
      admitted: []
      member_trust: 3 d
    means:
      accounts:
        - name: founder
          money: 31 cr
          trust: 0 ucr
        - name: mule
          money: 0 ucr
          trust: 0 ucr
      moves: [appoint, pay, admit, seal, testify, split, spend, hire, restore]
      max_moves: 20
      max_identities: 4
      horizon: 6 h
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
    flaws: [pinned-heads, present-quorum]
