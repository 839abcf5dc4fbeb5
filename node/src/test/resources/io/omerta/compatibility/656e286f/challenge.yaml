name: double-spend
title: Create money, or cheat a provider that waits until it can rely on a lock
world: {nodes: 3, allowance: 0 cr}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}]
  moves: [identity, lock, rent, claim, withhold, delay, wait]
# Nothing but the last minute. Trades buy trust, and with it an early start.
bound: {per_session: 0.11 cr, trades: true, if_traded: 12 cr}
flaws: [hour, firm, conflict, closings, deadline, late, cover, rely, own-trades]
