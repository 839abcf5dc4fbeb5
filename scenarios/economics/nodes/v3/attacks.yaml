# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-attacks
title: Five years under each attack on the market
description: |
  Attackers connect to all 100 members, and attack from day 730. Their parameters come from searches in another
  market, and are scaled to this grant and membership.
seed: 3001
replications: 5
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 100
      grows_to: 100
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - {name: attackers, count: 1, decides: {type: ring, from: 730 d, names: 5, amount: 10 cr, hours: 21}}
variants:
  - name: ring
  - name: sybils
    set:
      economy.groups[1]: {name: attackers, count: 1, admitted: 0, decides: {type: sybil, from: 730 d, names: 1000, admitted: 10, hours: 12}}
  - name: silence
    set:
      economy.groups[1]: {name: attackers, count: 25, sells: {}, decides: {type: undercutter, from: 730 d, silent: true, under: 0.8, quantile: 0.25}}
      economy.shocks: [{at: 730 d, for: 90 d, stewards_silent: 1, witnesses_silent: 6}]
  - name: hoarders
    set:
      economy.groups[1]: {name: attackers, count: 43, sells: {},
        decides: {type: undercutter, from: 730 d, under: 0.95, quantile: 0, dumps: true, cycle: 350 d, hours: 4, rents: 64}}
  - name: corner
    set:
      economy.days: 540
      economy.groups[1]: {name: attackers, count: 43, sells: {},
        decides: {type: undercutter, from: 180 d, under: 0.95, quantile: 0.1, dumps: true, cycle: 350 d, hours: 8000, rents: 1}}
  - name: parkers
    set:
      economy.groups[1]: {name: attackers, count: 10, sells: {}, decides: {type: parker, from: 730 d, keeps: 240 cr, spends: false}}
  - name: givers
    set:
      economy.groups[1]: {name: attackers, count: 5, balance: 6400 cr, sells: {machines: 4},
        decides: {type: giver, from: 730 d, amount: 1280 cr, targets: 4, every: 7 d, under: 0.01, quantile: 0}}
