# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m07-growth
title: Growth and departures drain the money
description: |
  Ten members become 150 in a year. Leavers take their money along, and one member in ten only sells.
replications: 3
economy:
  type: nodes
  days: 365
  supply: {type: grant}
  neighbours: 16
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 9
      balance: 320 cr
      grows_to: 135
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - {name: sellers, count: 1, grows_to: 15, leaves_per_year: 0.3, sells: {price: 1 cr}}
variants:
  - {name: defended}
  - {name: without-grant, set: {economy.supply: {type: fixed, gift: 0 cr}}}
attack:
  id: M7
  attacker: nobody; newcomers, leavers and members that only sell
  idea: Money per member falls until nobody can pay.
  defence: Each admission creates a grant.
  happened:
    - {id: network-grows, metric: members, over: every, at_least: 150}
  resisted:
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 98}
  controls:
    - {variant: without-grant, without: grant}
