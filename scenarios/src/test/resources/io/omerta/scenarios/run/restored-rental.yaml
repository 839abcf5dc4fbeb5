schema_version: 3
name: restored-rental
title: Take more than its allowance from a provider that serves strangers at once
replications: 1
network: {preset: omerta, nodes: 5, loss: off, contention: none}
workload:
  type: plan
  moves:
    - {type: rent, at: 1 h, name: lock1, by: thief-3, to: node_2, amount: 0.31 cr, grace: true}
    - {type: restore, at: 70 min, node: node_2, backup: 65 min}
  challenge:
    challenge_version: 1
    name: strangers
    title: Take more than its allowance from a provider that serves strangers at once
    world:
      nodes: 4
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 100 cr
      allowance: 1 cr
      grace_days: 14
      offline:
        - node: 0
          from: 1 s
          until: 605 min
        - node: 0
          from: 880 min
          until: 1 d
        - node: 2
          from: 166 min
          until: 1183 min
        - node: 3
          from: 1 s
          until: 261 min
        - node: 3
          from: 618 min
          until: 1 d
      interrupts_rentals: true
      meters: []
    ledger:
      steward: node_0
      witnesses: [node_3, node_2, node_1]
      admitted: []
      member_trust: 3 d
    means:
      accounts:
        - name: thief-1
          money: 31 cr
          trust: 0 ucr
        - name: thief-2
          money: 31 cr
          trust: 0 ucr
        - name: thief-3
          money: 31 cr
          trust: 0 ucr
      moves: [identity, split, pay, rent, withhold, wait, spend, hire, restore]
      max_moves: 20
      max_identities: 4
      horizon: 1 d
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
    flaws: [stop-on-conflict]
