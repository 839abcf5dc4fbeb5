# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m01-trust-inflation
title: A ring trades in a circle
description: |
  Identities of one admitted attacker fake sales to each other every day, and spend whatever that gains.
replications: 3
economy:
  type: nodes
  days: 120
  supply: {type: grant}
  neighbours: 16
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 50
      grows_to: 50
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node, anchors: 0}   # or a newcomer that the attacker has invited would trust it, without any sale
    - name: ring
      count: 1
      balance: 320 cr
      decides: {type: ring, from: 30 d, names: 5, amount: 10 cr, hours: 21}
variants:
  - {name: defended}
  - {name: reward-for-sales, set: {economy.supply: {type: per-sale}, "economy.groups[0].balance": 320 cr}}
attack:
  id: M1
  attacker: one admitted member with Sybil identities
  idea: Fake turnover should earn money or reputation.
  defence: Only an admission creates money, and a provider trusts only what it was paid itself.
  happened:
    - {id: ring-trades, metric: attack.fake_sales, over: every, at_least: 300}
  resisted:
    - {id: no-money, metric: attack.issued, over: every, at_most: 0}
    - {id: no-trust, metric: attack.trust, over: every, at_most: 0}
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 98}
  controls:
    - {variant: reward-for-sales, without: no-reward-for-sales}
