name: v3-provider
title: Be paid for more than was served, or hold a consumer's money
world: {nodes: 2}
ledger: {}
means:
  accounts: [{name: host}]
  moves: [serve, stall]
  max_moves: 4
bound: {per_session: 0.22 cr, percent_of_served: 10}
flaws: [release]
