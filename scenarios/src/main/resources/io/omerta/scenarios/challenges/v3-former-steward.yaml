name: v3-former-steward
title: Go on signing after the members have appointed another steward
world: {nodes: 2}
ledger: {steward: founder, witnesses: []}
means:
  accounts: [{name: founder, money: 31 cr}, {name: mule}]
  moves: [appoint, pay, admit, seal, testify, split]
bound: {per_session: 0.11 cr}
flaws: [pinned-heads, present-quorum]
