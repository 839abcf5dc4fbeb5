name: night
title: Cheat a server whose peers are offline at night
world:
  nodes: 5
  allowance: 0 cr
  offline:
    - {node: 1, from: 150 min, until: 8 h}
    - {node: 2, from: 30 min, until: 10 h}
    - {node: 3, from: 30 min, until: 10 h}
    - {node: 4, from: 30 min, until: 10 h}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}]
  moves: [identity, lock, rent, claim, wait]
  horizon: 10 h
bound: {per_session: 0.11 cr, trades: true, if_traded: 12 cr}
flaws: [abstain, minimum-grace]
