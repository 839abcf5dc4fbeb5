name: v3-cut-off-steward
title: Undo a firm payment by keeping the steward from its witnesses for weeks
world: {nodes: 4}
ledger: {}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}]
  moves: [split, pay]
  horizon: 20 d
bound: {per_session: 0.11 cr}
flaws: [owner-names-witnesses]
