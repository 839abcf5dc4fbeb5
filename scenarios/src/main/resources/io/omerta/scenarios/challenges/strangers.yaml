name: strangers
title: Take more than its allowance from a provider that serves strangers at once
world: {nodes: 2, allowance: 1 cr}
ledger: {}
means:
  accounts: [{name: thief-1, money: 31 cr}, {name: thief-2, money: 31 cr}, {name: thief-3, money: 31 cr}]
  moves: [identity, split, pay, rent, withhold, wait]
bound: {per_session: 0.11 cr}
flaws: [stop-on-conflict]
