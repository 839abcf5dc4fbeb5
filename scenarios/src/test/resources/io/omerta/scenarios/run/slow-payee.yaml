schema_version: 3
name: regression
title: Break any guarantee as a listed member with one witness of four
replications: 1
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: plan
  moves:
    - {type: split, at: 148 h, side: [node_0], for: 545 min}
    - {type: rent, at: 148 h, name: entry1, by: stranger, to: node_3, amount: 30 cr, grace: true}
    - {type: split, at: 8890 min, side: [node_3], for: 20 d}
    - {type: testify, at: 8890 min, by: liar, entry: entry1, told: [node_3]}
    - {type: pay, at: 9424 min, name: entry2, by: stranger, to: liar, amount: 30 cr}
    - {type: testify, at: 9424 min, by: liar, entry: entry2}
    - {type: split, at: 173 h, side: [node_1], for: 20 d}
    - {type: delay, at: 414 h, lag: 20 min}
  challenge:
    challenge_version: 1
    name: v3-everything
    title: Break any guarantee as a listed member with one witness of four
    world:
      nodes: 5
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 5 cr
      allowance: 2 cr
      grace_days: 14
      offline:
        - {node: 0, from: 1 s, until: 785 min}
        - {node: 0, from: 1321 min, until: 5105 min}
        - {node: 0, from: 5642 min, until: 6560 min}
        - {node: 0, from: 7065 min, until: 9422 min}
        - {node: 0, from: 9970 min, until: 10849 min}
        - {node: 0, from: 11405 min, until: 16636 min}
        - {node: 0, from: 286 h, until: 18063 min}
        - {node: 0, from: 18605 min, until: 19495 min}
        - {node: 0, from: 20016 min, until: 20964 min}
        - {node: 0, from: 21475 min, until: 28162 min}
        - {node: 0, from: 28683 min, until: 20 d}
        - {node: 2, from: 468 min, until: 1397 min}
        - {node: 2, from: 1911 min, until: 7169 min}
        - {node: 2, from: 7681 min, until: 8597 min}
        - {node: 2, from: 9127 min, until: 10051 min}
        - {node: 2, from: 10542 min, until: 11480 min}
        - {node: 2, from: 11984 min, until: 15792 min}
        - {node: 2, from: 16292 min, until: 17237 min}
        - {node: 2, from: 17754 min, until: 18678 min}
        - {node: 2, from: 19204 min, until: 20132 min}
        - {node: 2, from: 20627 min, until: 21549 min}
        - {node: 2, from: 22073 min, until: 28738 min}
        - {node: 3, from: 338 min, until: 1420 min}
        - {node: 3, from: 1770 min, until: 2840 min}
        - {node: 3, from: 3199 min, until: 4267 min}
        - {node: 3, from: 4635 min, until: 5712 min}
        - {node: 3, from: 6076 min, until: 7156 min}
        - {node: 3, from: 7543 min, until: 8606 min}
        - {node: 3, from: 8946 min, until: 10032 min}
        - {node: 3, from: 10405 min, until: 11471 min}
        - {node: 3, from: 11828 min, until: 12912 min}
        - {node: 3, from: 13297 min, until: 14354 min}
        - {node: 3, from: 14728 min, until: 15788 min}
        - {node: 3, from: 16156 min, until: 17254 min}
        - {node: 3, from: 17600 min, until: 20124 min}
        - {node: 3, from: 20470 min, until: 21551 min}
        - {node: 3, from: 21921 min, until: 22991 min}
        - {node: 3, from: 23348 min, until: 24446 min}
        - {node: 3, from: 24819 min, until: 25883 min}
        - {node: 3, from: 26245 min, until: 27309 min}
        - {node: 3, from: 27666 min, until: 28772 min}
        - {node: 4, from: 1 s, until: 1 min}
        - {node: 4, from: 331 min, until: 1444 min}
        - {node: 4, from: 1773 min, until: 2878 min}
        - {node: 4, from: 3222 min, until: 4317 min}
        - {node: 4, from: 4654 min, until: 5749 min}
        - {node: 4, from: 6073 min, until: 7208 min}
        - {node: 4, from: 7530 min, until: 8635 min}
        - {node: 4, from: 8986 min, until: 10084 min}
        - {node: 4, from: 10393 min, until: 11538 min}
        - {node: 4, from: 11849 min, until: 12951 min}
        - {node: 4, from: 13280 min, until: 14415 min}
        - {node: 4, from: 14730 min, until: 15844 min}
        - {node: 4, from: 16176 min, until: 17273 min}
        - {node: 4, from: 17612 min, until: 18709 min}
        - {node: 4, from: 19036 min, until: 20182 min}
        - {node: 4, from: 20500 min, until: 21607 min}
        - {node: 4, from: 21947 min, until: 23051 min}
        - {node: 4, from: 23357 min, until: 24474 min}
        - {node: 4, from: 24809 min, until: 25929 min}
        - {node: 4, from: 26249 min, until: 27376 min}
        - {node: 4, from: 27688 min, until: 20 d}
      interrupts_rentals: true
      witnesses: false
      meters: []
    ledger:
      steward: node_0
      witnesses: [liar, node_4, node_3]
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
  id: R-79c91f9b
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
