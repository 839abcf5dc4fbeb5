name: v3-lying-witness
title: Undo a firm payment with one witness of four
world: {nodes: 3}
ledger: {witnesses: [node_1, node_2, liar]}
means:
  accounts: [{name: thief, money: 31 cr}, {name: liar}]
  moves: [split, pay, testify, show]
bound: {per_session: 0.11 cr}
flaws: [lasting-testimony, testify-once, seal-only-decided]
