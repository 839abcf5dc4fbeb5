schema_version: 3
name: regression
title: Break any guarantee as a listed member with one witness of four
replications: 1
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 20 min}
    - {type: hire, at: 20 h, by: node_0, to: node_2}
    - {type: appoint, at: 2020 min, witnesses: [node_0]}
    - {type: appoint, at: 2030 min, witnesses: [node_3, thief, node_0, node_1, node_2]}
    - {type: restore, at: 43 h, node: node_0}
  challenge:
    challenge_version: 1
    name: v3-everything
    title: Break any guarantee as a listed member with one witness of four
    world:
      nodes: 5
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 0 ucr
      grace_days: 14
      offline:
        - {node: 1, from: 1 s, until: 587 min}
        - {node: 1, from: 1052 min, until: 2029 min}
        - {node: 1, from: 2477 min, until: 3482 min}
        - {node: 1, from: 3932 min, until: 4935 min}
        - {node: 1, from: 5354 min, until: 9233 min}
        - {node: 1, from: 9680 min, until: 10699 min}
        - {node: 1, from: 11127 min, until: 13578 min}
        - {node: 1, from: 14001 min, until: 15017 min}
        - {node: 1, from: 15464 min, until: 19337 min}
        - {node: 1, from: 19755 min, until: 22207 min}
        - {node: 1, from: 22631 min, until: 23642 min}
        - {node: 1, from: 24089 min, until: 20 d}
        - {node: 2, from: 85 min, until: 1173 min}
        - {node: 2, from: 1512 min, until: 2616 min}
        - {node: 2, from: 2938 min, until: 4041 min}
        - {node: 2, from: 4402 min, until: 5490 min}
        - {node: 2, from: 5821 min, until: 6950 min}
        - {node: 2, from: 7275 min, until: 8371 min}
        - {node: 2, from: 8730 min, until: 9832 min}
        - {node: 2, from: 10144 min, until: 11243 min}
        - {node: 2, from: 11608 min, until: 12690 min}
        - {node: 2, from: 13028 min, until: 14123 min}
        - {node: 2, from: 14458 min, until: 17032 min}
        - {node: 2, from: 17353 min, until: 18467 min}
        - {node: 2, from: 18784 min, until: 19913 min}
        - {node: 2, from: 20233 min, until: 21328 min}
        - {node: 2, from: 21663 min, until: 22760 min}
        - {node: 2, from: 23129 min, until: 24205 min}
        - {node: 2, from: 24560 min, until: 25666 min}
        - {node: 2, from: 25985 min, until: 27115 min}
        - {node: 2, from: 27429 min, until: 28519 min}
        - {node: 3, from: 1 s, until: 1156 min}
        - {node: 3, from: 1398 min, until: 2628 min}
        - {node: 3, from: 2848 min, until: 4054 min}
        - {node: 3, from: 4290 min, until: 5470 min}
        - {node: 3, from: 5717 min, until: 6948 min}
        - {node: 3, from: 7187 min, until: 8356 min}
        - {node: 3, from: 8603 min, until: 9814 min}
        - {node: 3, from: 10070 min, until: 11245 min}
        - {node: 3, from: 11509 min, until: 12673 min}
        - {node: 3, from: 12926 min, until: 14141 min}
        - {node: 3, from: 14384 min, until: 15567 min}
        - {node: 3, from: 15833 min, until: 17027 min}
        - {node: 3, from: 17248 min, until: 18430 min}
        - {node: 3, from: 18682 min, until: 19908 min}
        - {node: 3, from: 20137 min, until: 21348 min}
        - {node: 3, from: 21566 min, until: 22775 min}
        - {node: 3, from: 23023 min, until: 24218 min}
        - {node: 3, from: 24469 min, until: 25629 min}
        - {node: 3, from: 25898 min, until: 27079 min}
        - {node: 3, from: 27318 min, until: 28527 min}
        - {node: 3, from: 28757 min, until: 20 d}
        - {node: 4, from: 1 s, until: 151 min}
        - {node: 4, from: 593 min, until: 1607 min}
        - {node: 4, from: 2043 min, until: 3044 min}
        - {node: 4, from: 3484 min, until: 4476 min}
        - {node: 4, from: 4897 min, until: 8783 min}
        - {node: 4, from: 9220 min, until: 10227 min}
        - {node: 4, from: 10682 min, until: 11673 min}
        - {node: 4, from: 12102 min, until: 18884 min}
        - {node: 4, from: 19290 min, until: 20305 min}
        - {node: 4, from: 20743 min, until: 21761 min}
        - {node: 4, from: 22185 min, until: 23202 min}
        - {node: 4, from: 23643 min, until: 24642 min}
        - {node: 4, from: 25068 min, until: 20 d}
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
attack:
  id: R-53429ccc
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
