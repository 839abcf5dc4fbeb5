# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m05-inequality-manipulation
title: The rich look poor
description: |
  One attacker spreads dust over identities. Others move their income to a second identity, so that they ask a poor member's price.
replications: 3
economy:
  type: nodes
  days: 300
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
    - name: rich
      count: 1
      balance: 320 cr
      decides: {type: dust, from: 30 d, names: 100, amount: 0.01 cr}
    - name: parkers
      count: 10
      sells: {price: 1 cr, machines: 4}
      decides: {type: parker, from: 30 d, keeps: 240 cr, spends: false}
variants:
  - {name: defended}
  - {name: fixed-prices, set: {"economy.groups[0].decides.pricing": fixed}}
  - name: money-for-the-poor
    set: {economy.supply: {type: per-name, grant: 320 cr}, "economy.groups[0].balance": 320 cr}
attack:
  id: M5
  attacker: eleven admitted members with Sybil identities
  idea: Accounts that look poor should be given money, or win every sale and so drain the others.
  defence: No money is issued by balances, and a member that has spent becomes cheaper than those that only look poor.
  happened:
    - {id: money-is-hidden, metric: attack.identities, over: every, at_least: 110}
  resisted:
    - {id: nothing-without-admission, metric: attack.issued_unadmitted, over: every, at_most: 0}
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 98}
  controls:
    - {variant: fixed-prices, without: price-by-balance}
    - {variant: money-for-the-poor, without: admission}
