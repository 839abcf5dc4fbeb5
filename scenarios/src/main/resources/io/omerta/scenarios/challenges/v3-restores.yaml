name: v3-restores
title: Make a member lose income when others are restored from backups
world: {nodes: 3, grace_days: 7}
ledger: {}
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}]
  moves: [split, restore, pay, spend, hire]
  horizon: 10 d
bound: {per_session: 0.11 cr}
flaws: [restored-steward-waits, repeat, top-up]
