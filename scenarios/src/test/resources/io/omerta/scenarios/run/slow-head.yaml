schema_version: 3
name: regression
title: Break any guarantee as a listed member with one witness of four
replications: 1
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: plan
  moves:
    - {type: delay, at: 0 s, lag: 20 min}
    - {type: split, at: 69 h, side: [node_1], for: 20 d}
    - {type: pay, at: 4190 min, name: entry1, by: thief, to: node_0, amount: 15 cr}
    - {type: testify, at: 4190 min, by: liar, entry: entry1}
    - {type: appoint, at: 94 h, witnesses: [node_4, node_0, node_3]}
    - {type: rent, at: 9760 min, name: entry3, by: thief, to: node_4, amount: 15.19 cr, for: 10 min, grace: true}
  challenge:
    challenge_version: 1
    name: v3-everything
    title: Break any guarantee as a listed member with one witness of four
    world:
      nodes: 5
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 5 cr
      allowance: 0 ucr
      grace_days: 14
      offline:
        - {node: 0, from: 29 min, until: 1134 min}
        - {node: 0, from: 1448 min, until: 2559 min}
        - {node: 0, from: 2923 min, until: 3996 min}
        - {node: 0, from: 4347 min, until: 5452 min}
        - {node: 0, from: 5776 min, until: 6891 min}
        - {node: 0, from: 7236 min, until: 9766 min}
        - {node: 0, from: 10116 min, until: 11230 min}
        - {node: 0, from: 11528 min, until: 12663 min}
        - {node: 0, from: 12971 min, until: 14104 min}
        - {node: 0, from: 14440 min, until: 15519 min}
        - {node: 0, from: 15868 min, until: 16971 min}
        - {node: 0, from: 17325 min, until: 18425 min}
        - {node: 0, from: 18765 min, until: 19873 min}
        - {node: 0, from: 20202 min, until: 21299 min}
        - {node: 0, from: 21632 min, until: 22733 min}
        - {node: 0, from: 23057 min, until: 24190 min}
        - {node: 0, from: 24498 min, until: 27063 min}
        - {node: 0, from: 27394 min, until: 28486 min}
        - {node: 1, from: 1 s, until: 1028 min}
        - {node: 1, from: 1522 min, until: 2468 min}
        - {node: 1, from: 2951 min, until: 3880 min}
        - {node: 1, from: 4399 min, until: 5328 min}
        - {node: 1, from: 5846 min, until: 6757 min}
        - {node: 1, from: 7300 min, until: 12537 min}
        - {node: 1, from: 13044 min, until: 13970 min}
        - {node: 1, from: 14478 min, until: 16850 min}
        - node: 1
          from: 17374 min
        - {node: 2, from: 1 s, until: 1053 min}
        - {node: 2, from: 1379 min, until: 2502 min}
        - {node: 2, from: 2850 min, until: 3931 min}
        - {node: 2, from: 4275 min, until: 5374 min}
        - {node: 2, from: 5719 min, until: 6816 min}
        - {node: 2, from: 119 h, until: 8253 min}
        - {node: 2, from: 8599 min, until: 9706 min}
        - {node: 2, from: 10021 min, until: 11142 min}
        - {node: 2, from: 11496 min, until: 12597 min}
        - {node: 2, from: 12917 min, until: 14035 min}
        - {node: 2, from: 14355 min, until: 15474 min}
        - {node: 2, from: 15813 min, until: 16880 min}
        - {node: 2, from: 17223 min, until: 18335 min}
        - {node: 2, from: 18694 min, until: 19793 min}
        - {node: 2, from: 20109 min, until: 21200 min}
        - {node: 2, from: 21555 min, until: 22676 min}
        - {node: 2, from: 23007 min, until: 24099 min}
        - {node: 2, from: 24436 min, until: 26994 min}
        - {node: 2, from: 27332 min, until: 28435 min}
        - {node: 2, from: 28774 min, until: 20 d}
        - {node: 3, from: 61 min, until: 1273 min}
        - {node: 3, from: 1528 min, until: 2697 min}
        - {node: 3, from: 2947 min, until: 4139 min}
        - {node: 3, from: 4393 min, until: 5568 min}
        - {node: 3, from: 5827 min, until: 7033 min}
        - {node: 3, from: 7270 min, until: 8469 min}
        - {node: 3, from: 8704 min, until: 9895 min}
        - {node: 3, from: 10159 min, until: 11336 min}
        - {node: 3, from: 11594 min, until: 12767 min}
        - {node: 3, from: 13035 min, until: 14242 min}
        - {node: 3, from: 14488 min, until: 15650 min}
        - {node: 3, from: 15929 min, until: 17119 min}
        - {node: 3, from: 17344 min, until: 18550 min}
        - {node: 3, from: 18808 min, until: 19967 min}
        - {node: 3, from: 20238 min, until: 357 h}
        - {node: 3, from: 21655 min, until: 22875 min}
        - {node: 3, from: 23128 min, until: 24309 min}
        - {node: 3, from: 24539 min, until: 25737 min}
        - {node: 3, from: 25983 min, until: 28636 min}
        - {node: 4, from: 1 s, until: 2463 min}
        - {node: 4, from: 2769 min, until: 3919 min}
        - {node: 4, from: 4178 min, until: 5335 min}
        - {node: 4, from: 5624 min, until: 6768 min}
        - {node: 4, from: 7087 min, until: 8208 min}
        - {node: 4, from: 8505 min, until: 9649 min}
        - {node: 4, from: 9959 min, until: 11088 min}
        - {node: 4, from: 11387 min, until: 12558 min}
        - {node: 4, from: 12812 min, until: 13993 min}
        - {node: 4, from: 14256 min, until: 15401 min}
        - {node: 4, from: 15695 min, until: 18287 min}
        - {node: 4, from: 18584 min, until: 19746 min}
        - {node: 4, from: 20047 min, until: 21168 min}
        - {node: 4, from: 21475 min, until: 22623 min}
        - {node: 4, from: 22923 min, until: 24055 min}
        - {node: 4, from: 24333 min, until: 25496 min}
        - {node: 4, from: 25809 min, until: 26944 min}
        - {node: 4, from: 27238 min, until: 28387 min}
        - {node: 4, from: 28688 min, until: 20 d}
      interrupts_rentals: true
      witnesses: false
      meters: []
    ledger:
      steward: node_0
      witnesses: [liar, node_2, node_1]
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
  id: R-72debc55
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v3.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
