name: v3-orders
title: Undo what an owner has ordered, or have it done twice
world: {nodes: 4}
ledger: {witnesses: [node_1, node_2, node_3], admitted: [thief]}
means:
  accounts: [{name: thief}]
  moves: [split, delay, restore, appoint, list, invoice]
bound: {per_session: 0.11 cr}
flaws: [forced-first, removal-wins, pay-once]
