schema_version: 3
name: regression
title: Break any guarantee as a listed member with one witness of four
replications: 1
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 5 min}
    - {type: split, at: 1300 min, side: [node_3], for: 17 h}
    - {type: pay, at: 1300 min, name: entry1, by: thief, to: node_1, amount: 30 cr}
    - {type: rent, at: 2315 min, name: entry2, by: thief, to: node_3, amount: 30 cr, grace: true}
    - {type: testify, at: 2315 min, by: liar, entry: entry2, told: [node_3]}
  challenge:
    challenge_version: 1
    name: v3-everything
    title: Break any guarantee as a listed member with one witness of four
    world:
      nodes: 5
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 5 cr
      allowance: 1 cr
      grace_days: 14
      offline:
        - node: 0
          from: 1 s
          until: 657 min
        - node: 0
          from: 1121 min
          until: 2083 min
        - node: 0
          from: 2559 min
          until: 3535 min
        - node: 0
          from: 3982 min
          until: 4989 min
        - node: 0
          from: 5434 min
          until: 10749 min
        - node: 0
          from: 11162 min
          until: 12186 min
        - node: 0
          from: 12223 min
          until: 12231 min
        - node: 0
          from: 12633 min
          until: 13639 min
        - node: 0
          from: 14049 min
          until: 20802 min
        - node: 0
          from: 21281 min
          until: 22263 min
        - node: 0
          from: 22683 min
          until: 23698 min
        - node: 0
          from: 24133 min
          until: 25143 min
        - node: 0
          from: 25590 min
          until: 20 d
        - node: 1
          from: 12223 min
          until: 12234 min
        - node: 2
          from: 1 s
          until: 735 min
        - node: 2
          from: 1038 min
          until: 2159 min
        - node: 2
          from: 2489 min
          until: 5054 min
        - node: 2
          from: 5370 min
          until: 6506 min
        - node: 2
          from: 6793 min
          until: 7941 min
        - node: 2
          from: 8244 min
          until: 9372 min
        - node: 2
          from: 9664 min
          until: 12263 min
        - node: 2
          from: 12574 min
          until: 15132 min
        - node: 2
          from: 15447 min
          until: 16565 min
        - node: 2
          from: 16884 min
          until: 18014 min
        - node: 2
          from: 18306 min
          until: 19442 min
        - node: 2
          from: 19775 min
          until: 20879 min
        - node: 2
          from: 21219 min
          until: 22326 min
        - node: 2
          from: 22635 min
          until: 23769 min
        - node: 2
          from: 24103 min
          until: 26637 min
        - node: 2
          from: 26969 min
          until: 28106 min
        - node: 2
          from: 28398 min
          until: 20 d
        - node: 3
          from: 1 s
          until: 874 min
        - node: 3
          from: 1215 min
          until: 2313 min
        - node: 3
          from: 2651 min
          until: 3781 min
        - node: 3
          from: 4094 min
          until: 5222 min
        - node: 3
          from: 5537 min
        - node: 4
          from: 46 min
          until: 1151 min
        - node: 4
          from: 1464 min
          until: 2597 min
        - node: 4
          from: 2910 min
          until: 4058 min
        - node: 4
          from: 4347 min
          until: 5490 min
        - node: 4
          from: 5807 min
          until: 6911 min
        - node: 4
          from: 7250 min
          until: 8365 min
        - node: 4
          from: 8667 min
          until: 11244 min
        - node: 4
          from: 11345 min
          until: 12684 min
        - node: 4
          from: 12974 min
          until: 14124 min
        - node: 4
          from: 14423 min
          until: 15582 min
        - node: 4
          from: 15877 min
          until: 17019 min
        - node: 4
          from: 17307 min
          until: 18463 min
        - node: 4
          from: 18753 min
          until: 19885 min
        - node: 4
          from: 20173 min
          until: 21341 min
        - node: 4
          from: 21617 min
          until: 22784 min
        - node: 4
          from: 23075 min
          until: 24203 min
        - node: 4
          from: 24519 min
          until: 25635 min
        - node: 4
          from: 25934 min
          until: 28543 min
      interrupts_rentals: true
      witnesses: false
      meters: []
    ledger:
      steward: node_0
      witnesses: [liar, node_3, node_4]
      admitted: [thief]
      member_trust: 1 h
    means:
      accounts:
        - name: thief
          money: 31 cr
          trust: 0 ucr
        - name: stranger
          money: 31 cr
          trust: 0 ucr
        - name: liar
          money: 0 ucr
          trust: 0 ucr
      moves: [identity, pay, lock, claim, rent, renew, withhold, repeat, top-up, release, show, testify, answer, seal, admit, delay, split, restore, appoint, spend, hire]
      max_moves: 20
      max_identities: 4
      horizon: 20 d
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
      trades: false
      if_traded: 0 ucr
      if_disputed: 0 ucr
      confirmed_by: half
    flaws: []
attack:
  id: R-8b3d2d49
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
