name: v3-sign-offs
title: Undo a firm payment by keeping it from the next witnesses
world: {nodes: 4}
ledger: {steward: founder, witnesses: [node_0, node_1, node_2]}
means:
  accounts: [{name: founder, money: 31 cr}, {name: mule}]
  moves: [split, pay, delay, propose]
bound: {per_session: 0.11 cr}
flaws: [sign-off-waits]
