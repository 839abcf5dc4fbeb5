name: v3-double-testimony
title: Undo a firm payment with one witness of three
world: {nodes: 2}
ledger: {witnesses: [node_1, liar]}
means:
  accounts: [{name: thief, money: 31 cr}, {name: liar}]
  moves: [split, pay, testify, show, answer]
bound: {per_session: 0.11 cr}
flaws: [two-thirds]
