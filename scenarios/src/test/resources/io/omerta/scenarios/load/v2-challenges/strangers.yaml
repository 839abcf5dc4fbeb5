name: strangers
title: Take more than its allowance from a provider that serves strangers at once
world: {nodes: 2}
means:
  accounts: [{name: thief-1, money: 31 cr}, {name: thief-2, money: 31 cr}, {name: thief-3, money: 31 cr}]
  moves: [identity, lock, rent, claim, withhold, wait]
bound: {loss: 6 cr, per_session: 0.11 cr, trades: true, if_disputed: 12 cr}
flaws: [book, allowance, stop-on-conflict]
