schema_version: 3
name: late-handovers
title: Undo a firm payment by keeping it from the next witnesses
replications: 1
network: {preset: omerta, nodes: 7, loss: off, contention: none}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 20 min}
    - {type: propose, at: 0 s, by: founder, witnesses: [node_0], force: true, told: [node_3]}
    - {type: hire, at: 0 s, by: node_3, to: node_2, for: 6 h}
    - {type: propose, at: 110 min, by: founder, witnesses: [node_1, node_2, node_4, node_5, founder, node_0], force: true, told: [node_4]}
  challenge:
    challenge_version: 1
    name: v3-sign-offs
    title: Undo a firm payment by keeping it from the next witnesses
    world:
      nodes: 6
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 5 cr
      allowance: 0 ucr
      grace_days: 14
      offline:
        - node: 0
          from: 144 min
          until: 6 h
        - node: 1
          from: 1 s
          until: 6 h
        - node: 4
          from: 1 s
          until: 1 min
        - node: 5
          from: 1 s
          until: 311 min
      interrupts_rentals: true
      meters: []
    ledger:
      steward: founder
      witnesses: [node_0, node_3, node_1, node_4, node_2, node_5]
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
      moves: [split, pay, delay, propose, spend, hire, restore]
      max_moves: 20
      max_identities: 4
      horizon: 6 h
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
    flaws: [sign-off-waits]
