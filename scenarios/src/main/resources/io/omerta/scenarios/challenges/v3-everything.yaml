name: v3-everything
title: Break any guarantee as a listed member with one witness of four
world: {nodes: 4, allowance: 2 cr}
ledger: {witnesses: [node_1, node_2, liar], admitted: [thief], member_trust: 1 h}
means:
  accounts: [{name: thief, money: 31 cr}, {name: stranger, money: 31 cr}, {name: liar}]
  moves: [identity, pay, lock, claim, rent, renew, withhold, repeat, top-up, release, show, testify, answer, seal, admit, delay, split,
    restore, appoint, spend, hire, propose]
  max_moves: 20
  horizon: 20 d
bound: {per_session: 0.11 cr}
