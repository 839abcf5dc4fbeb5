name: renewal
title: Get unpaid time on a VM by pausing and renewing its rental
world: {nodes: 3}
ledger: {}
means:
  accounts: [{name: thief, money: 61 cr}, {name: mule}]
  moves: [pay, lock, rent, renew, pause, withhold, claim, wait]
bound: {per_session: 0.11 cr}
