name: offline-node
title: Mislead a node that was offline, with one seat on its jury
world:
  nodes: 5
  allowance: 0 cr
  offline: [{node: 0, from: 30 min, until: 5 h}]
means:
  accounts: [{name: thief, money: 31 cr}, {name: mule}, {name: juror, trust: 0.5 cr}]
  moves: [identity, lock, rent, claim, answer, wait]
bound: {per_session: 0.11 cr, confirmed_by: all, trades: true, if_disputed: 12 cr}
flaws: [awake, vouch, weight]
