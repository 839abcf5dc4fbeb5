name: unpaid-vm
title: Use a VM for more than a minute without paying
world: {nodes: 2}
ledger: {}
means:
  accounts: [{name: thief, money: 31 cr}]
  moves: [rent, withhold, wait]
  max_moves: 6
  horizon: 1 h
# A minute's price, and a few seconds for timers.
bound: {per_session: 0.11 cr}
flaws: [pause, receipt-names-lock, offered-rate]
