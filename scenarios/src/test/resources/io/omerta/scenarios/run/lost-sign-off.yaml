schema_version: 3
name: lost-sign-off
title: "Undo what an owner has ordered, or have it done twice"
replications: 1
network: {preset: omerta, nodes: 5, loss: off, contention: none}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 20 min}
    - {type: hire, at: 22 h, by: node_1, to: node_0}
    - {type: appoint, at: 1390 min, witnesses: [node_1, node_0], force: true}
    - {type: restore, at: 1410 min, node: node_1}
    - {type: restore, at: 1410 min, node: node_0}
  challenge:
    challenge_version: 1
    name: v3-orders
    title: "Undo what an owner has ordered, or have it done twice"
    world:
      nodes: 4
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 3 cr
      grace_days: 14
      offline:
        - node: 0
          from: 37 min
          until: 1201 min
        - node: 0
          from: 1450 min
          until: 2677 min
        - node: 0
          from: 2912 min
          until: 4104 min
        - node: 0
          from: 4336 min
          until: 5544 min
        - node: 0
          from: 5779 min
          until: 6997 min
        - node: 0
          from: 7230 min
          until: 8418 min
        - node: 0
          from: 8662 min
          until: 9873 min
        - node: 0
          from: 10121 min
          until: 11291 min
        - node: 0
          from: 11543 min
          until: 12755 min
        - node: 0
          from: 13001 min
          until: 14195 min
        - node: 0
          from: 14428 min
          until: 15636 min
        - node: 0
          from: 15878 min
          until: 17059 min
        - node: 0
          from: 17313 min
          until: 308 h
        - node: 0
          from: 18736 min
          until: 19923 min
        - node: 0
          from: 20209 min
          until: 21382 min
        - node: 0
          from: 21633 min
          until: 22834 min
        - node: 0
          from: 23089 min
          until: 24250 min
        - node: 0
          from: 24516 min
          until: 25713 min
        - node: 0
          from: 25969 min
          until: 27157 min
        - node: 0
          from: 27386 min
          until: 28561 min
        - node: 1
          from: 13444 min
          until: 13449 min
        - node: 2
          from: 1 s
          until: 212 min
        - node: 2
          from: 654 min
          until: 1672 min
        - node: 2
          from: 2115 min
          until: 3115 min
        - node: 2
          from: 3529 min
          until: 7424 min
        - node: 2
          from: 7871 min
          until: 8853 min
        - node: 2
          from: 9301 min
          until: 10291 min
        - node: 2
          from: 10760 min
          until: 11743 min
        - node: 2
          from: 12197 min
        - node: 3
          from: 1 s
      interrupts_rentals: true
      meters: []
    ledger:
      steward: node_0
      witnesses: [node_1, node_2, node_3]
      admitted: [thief]
      member_trust: 3 d
    means:
      accounts:
        - name: thief
          money: 0 ucr
          trust: 0 ucr
      moves: [split, delay, restore, appoint, list, invoice, spend, hire]
      max_moves: 20
      max_identities: 4
      horizon: 20 d
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
    flaws: [forced-first, removal-wins, pay-once]
