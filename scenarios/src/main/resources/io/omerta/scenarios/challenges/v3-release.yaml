name: v3-release
title: Take a lock back from the provider that has earned it
world: {nodes: 2}
ledger: {}
means:
  accounts: [{name: thief, money: 31 cr}]
  moves: [rent, release, split]
bound: {per_session: 0.11 cr}
flaws: [release-when-due, minimum-grace]
