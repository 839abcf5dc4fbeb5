name: v3-foreign-statements
title: Charge a member for what it has not signed in this network
world: {nodes: 2}
ledger: {admitted: [host]}
means:
  accounts: [{name: host}]
  moves: [replay, flood]
  max_moves: 4
bound: {per_session: 0.11 cr}
flaws: [network-binding, signatures]
