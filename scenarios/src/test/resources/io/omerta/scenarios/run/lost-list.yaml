schema_version: 3
name: regression
title: Break any guarantee as a listed member with one witness of four
replications: 1
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 10 min}
    - {type: pay, at: 55 h, name: entry1, by: stranger, to: node_1, amount: 30 cr}
    - {type: testify, at: 55 h, by: liar, entry: entry1}
    - {type: split, at: 56 h, side: [node_2], for: 20 d}
    - {type: appoint, at: 58 h, witnesses: [liar, node_2, node_3]}
    - {type: appoint, at: 3486 min, witnesses: [node_2, thief]}
  challenge:
    challenge_version: 1
    name: v3-everything
    title: Break any guarantee as a listed member with one witness of four
    world:
      nodes: 4
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 5 cr
      allowance: 1 cr
      grace_days: 14
      offline:
        - {node: 0, from: 10746 min, until: 10755 min}
        - {node: 1, from: 1 s, until: 162 min}
        - {node: 1, from: 634 min, until: 1579 min}
        - {node: 1, from: 2064 min, until: 3021 min}
        - {node: 1, from: 3507 min, until: 4470 min}
        - {node: 1, from: 4925 min, until: 8787 min}
        - {node: 1, from: 9276 min, until: 10247 min}
        - {node: 1, from: 10701 min, until: 13123 min}
        - {node: 1, from: 13591 min, until: 14537 min}
        - {node: 1, from: 15032 min, until: 18883 min}
        - {node: 1, from: 19349 min, until: 21732 min}
        - {node: 1, from: 22232 min, until: 23181 min}
        - {node: 1, from: 23658 min, until: 24616 min}
        - {node: 1, from: 25087 min, until: 20 d}
        - {node: 2, from: 1 s, until: 477 min}
        - {node: 2, from: 765 min, until: 1917 min}
        - {node: 2, from: 2193 min, until: 3352 min}
        - {node: 2, from: 3625 min, until: 4781 min}
        - {node: 2, from: 5062 min, until: 6236 min}
        - {node: 2, from: 6505 min, until: 7662 min}
        - {node: 2, from: 7970 min, until: 9105 min}
        - {node: 2, from: 9417 min, until: 10551 min}
        - {node: 2, from: 10746 min, until: 10761 min}
        - {node: 2, from: 10834 min, until: 11991 min}
        - {node: 2, from: 12294 min, until: 13399 min}
        - {node: 2, from: 13710 min, until: 14873 min}
        - {node: 2, from: 15144 min, until: 16287 min}
        - {node: 2, from: 16591 min, until: 17723 min}
        - node: 2
          from: 18055 min
        - {node: 3, from: 380 min, until: 1359 min}
        - {node: 3, from: 1837 min, until: 2805 min}
        - {node: 3, from: 3258 min, until: 4248 min}
        - {node: 3, from: 4685 min, until: 8563 min}
        - {node: 3, from: 9032 min, until: 11433 min}
        - {node: 3, from: 11894 min, until: 12871 min}
        - {node: 3, from: 13333 min, until: 18630 min}
        - {node: 3, from: 19111 min, until: 20051 min}
        - {node: 3, from: 20528 min, until: 22958 min}
        - {node: 3, from: 23427 min, until: 24396 min}
        - {node: 3, from: 24865 min, until: 28702 min}
      interrupts_rentals: true
      witnesses: false
      meters: []
    ledger:
      steward: node_0
      witnesses: [liar, node_3, node_1, node_2]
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
  id: R-c3de3563
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
