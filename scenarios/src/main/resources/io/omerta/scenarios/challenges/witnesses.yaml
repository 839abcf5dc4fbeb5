name: witnesses
title: Cheat a provider that begins at once when trusted witnesses vouch for a lock
world: {nodes: 6, allowance: 0 cr}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}, {name: ally}]
  moves: [identity, lock, rent, countersign, claim, delay, wait]
bound: {per_session: 0.11 cr, trades: true, if_traded: 12 cr}
flaws: [start, office, appointed, backed, four-witnesses, sign-once, least-trusted]
