schema_version: 3
name: two-handovers
title: Undo a firm payment by keeping it from the next witnesses
replications: 1
network: {preset: omerta, nodes: 9, loss: off, contention: none}
workload:
  type: plan
  moves:
    - {type: propose, at: 0 s, by: founder, witnesses: [node_4, node_6, node_7, node_3], force: true, told: [node_1]}
    - {type: propose, at: 0 s, by: founder, witnesses: [node_3, node_4, node_5, node_6, node_7, founder, node_1], force: true}
    - {type: pay, at: 0 s, name: lock1, by: founder, to: founder, amount: 29 cr}
  challenge:
    challenge_version: 1
    name: v3-sign-offs
    title: Undo a firm payment by keeping it from the next witnesses
    world:
      nodes: 8
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 100 cr
      allowance: 6 cr
      grace_days: 14
      offline:
        - node: 0
          from: 83 min
          until: 1194 min
        - node: 2
          from: 1 s
          until: 793 min
        - node: 2
          from: 1056 min
          until: 1 d
        - node: 3
          from: 1 s
          until: 974 min
        - node: 3
          from: 1262 min
          until: 1 d
        - node: 4
          from: 1 s
          until: 624 min
        - node: 4
          from: 908 min
          until: 1 d
        - node: 5
          from: 1 s
          until: 733 min
        - node: 5
          from: 984 min
          until: 1 d
        - node: 6
          from: 1 s
          until: 531 min
        - node: 6
          from: 879 min
          until: 1 d
        - node: 7
          from: 1 s
      interrupts_rentals: true
      meters: []
    ledger:
      steward: founder
      witnesses: [node_6, node_7, node_1, node_3, node_5, node_2]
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
      horizon: 1 d
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
    flaws: [sign-off-waits]
