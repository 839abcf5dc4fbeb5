# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m04-hoarding
title: Three in ten undercut, hoard and spend
description: |
  Admitted sellers ask less than every member and keep what they earn. Then they rent all that they can pay for, for a month.
replications: 3
economy:
  type: nodes
  days: 330
  supply: {type: grant}
  neighbours: 16
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 50
      grows_to: 50
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 21}
      sells: {price: 1 cr}
      decides: {type: node}
    - name: hoarders
      count: 21
      sells: {price: 1 cr}
      decides: {type: undercutter, from: 270 d, under: 0.95, quantile: 0, dumps: true, cycle: 350 d, hours: 21, rents: 1}
variants:
  - {name: defended}
  - {name: fixed-prices, set: {"economy.groups[0].decides.pricing": fixed}}
attack:
  id: M4
  attacker: three members in ten
  idea: Hoarding takes the money that buyers need; spending it takes the sellers.
  defence: A member's price follows its balance, so whoever undercuts the poor earns less and less.
  happened:
    - {id: hoards-are-spent, metric: attack.rented, over: every, at_least: 5000}
  resisted:
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 98}
  controls:
    - {variant: fixed-prices, without: price-by-balance}
