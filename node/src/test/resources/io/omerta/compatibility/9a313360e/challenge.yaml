name: v3-partition
title: Spend the same money on both sides of a partition
world: {nodes: 4, allowance: 1 cr}
ledger: {}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}]
  moves: [split, identity, pay, rent, show]
bound: {per_session: 0.11 cr}
flaws: [testimony, allowance]
