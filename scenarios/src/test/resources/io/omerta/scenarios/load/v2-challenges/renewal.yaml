name: renewal
title: Get unpaid time on a VM by pausing and renewing its rental
world: {nodes: 3}
means:
  accounts: [{name: thief, money: 61 cr}, {name: mule}]
  moves: [lock, rent, renew, pause, withhold, claim, wait]
bound: {loss: 6 cr, per_session: 0.11 cr, trades: true, if_disputed: 12 cr}
