# A drawn world in which a restore takes the only copy of a seal that a handover has pinned.
schema_version: 3
name: lost-head
title: Break any guarantee as a listed member with one witness of four
replications: 1
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 20 min}
    - {type: hire, at: 3763 min, by: node_4, to: node_3}
    - {type: appoint, at: 8371 min, witnesses: [node_4]}
    - {type: appoint, at: 8380 min, witnesses: [node_1]}
    - {type: restore, at: 8384 min, node: node_4}
  challenge:
    challenge_version: 1
    name: v3-everything
    title: Break any guarantee as a listed member with one witness of four
    world:
      nodes: 5
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 2 cr
      grace_days: 14
      offline:
        - {node: 0, from: 285 min, until: 1169 min}
        - {node: 0, from: 1701 min, until: 4068 min}
        - {node: 0, from: 4588 min, until: 8371 min}
        - {node: 0, from: 8907 min, until: 9824 min}
        - {node: 0, from: 10340 min, until: 11248 min}
        - {node: 0, from: 11779 min, until: 12705 min}
        - {node: 0, from: 13237 min, until: 14137 min}
        - {node: 0, from: 14689 min, until: 18467 min}
        - {node: 0, from: 19003 min, until: 19892 min}
        - {node: 0, from: 20448 min, until: 21336 min}
        - {node: 0, from: 21853 min, until: 22768 min}
        - {node: 0, from: 23322 min, until: 28545 min}
        - {node: 1, from: 113 min, until: 1085 min}
        - {node: 1, from: 1539 min, until: 2516 min}
        - {node: 1, from: 2990 min, until: 3969 min}
        - {node: 1, from: 4422 min, until: 8269 min}
        - {node: 1, from: 8765 min, until: 9703 min}
        - {node: 1, from: 10205 min, until: 11155 min}
        - {node: 1, from: 11621 min, until: 18363 min}
        - {node: 1, from: 18843 min, until: 19814 min}
        - {node: 1, from: 20287 min, until: 21220 min}
        - {node: 1, from: 21721 min, until: 22668 min}
        - {node: 1, from: 23142 min, until: 24117 min}
        - {node: 1, from: 24609 min, until: 28425 min}
        - node: 2
          from: 1 s
        - {node: 3, from: 1 s, until: 2328 min}
        - {node: 3, from: 2811 min, until: 3763 min}
        - {node: 3, from: 4258 min, until: 11317 min}
        - {node: 3, from: 11451 min, until: 12410 min}
        - {node: 3, from: 12888 min, until: 19623 min}
        - {node: 3, from: 20089 min, until: 22484 min}
        - {node: 3, from: 22969 min, until: 23925 min}
        - {node: 3, from: 24382 min, until: 28257 min}
        - {node: 3, from: 28716 min, until: 20 d}
      interrupts_rentals: true
      witnesses: false
      meters: []
    ledger:
      steward: node_0
      witnesses: [liar, node_4, node_1]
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
