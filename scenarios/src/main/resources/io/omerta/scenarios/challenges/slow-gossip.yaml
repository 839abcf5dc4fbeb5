name: slow-gossip
title: Cheat a provider that serves strangers at once, while gossip is delayed
world: {nodes: 3}
means:
  accounts: [{name: thief, money: 41 cr}, {name: mule}]
  moves: [identity, lock, rent, claim, withhold, delay, wait]
# The allowance, and two more hours.
bound: {loss: 18 cr, per_session: 0.11 cr, trades: true}
flaws: [recheck]
