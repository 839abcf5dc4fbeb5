name: v3-new-witnesses
title: Undo a firm payment while the steward changes the witnesses
world: {nodes: 4}
ledger: {witnesses: [node_1, node_2, liar]}
means:
  accounts: [{name: thief, money: 31 cr}, {name: liar}]
  moves: [split, pay, testify, appoint]
bound: {per_session: 0.11 cr}
flaws: [sign-off, old-quorum-ranks, vote-names-term, carry-over]
