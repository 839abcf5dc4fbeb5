name: v3-handover
title: Become steward, and undo a payment of an earlier term
world: {nodes: 2}
ledger: {admitted: [thief]}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}]
  moves: [pay, appoint, testify, seal]
bound: {per_session: 0.11 cr}
flaws: [seal]
