# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-combined
title: All attacks at once
description: |
  The attacks of policy.yaml begin together on day 730, when the steward and all witnesses also fall silent for 90 days.
  The givers sell for almost nothing, which hides the other sellers' attacks, so they have variants of their own.
seed: 7301
replications: 5
economy:
  type: nodes
  days: 1825
  details: [attackers-everywhere]
  shocks: [{at: 730 d, for: 90 d, stewards_silent: 1, witnesses_silent: 6}]
  groups:
    - &members
      name: members
      count: 100
      grows_to: 100
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
    - &ring {name: ring, count: 1, decides: {type: ring, from: 730 d, names: 5, amount: 10 cr, hours: 21}}
    - &sybils {name: sybils, count: 1, admitted: 0, decides: {type: sybil, from: 730 d, names: 1000, admitted: 10, hours: 12}}
    - &silent {name: silent, count: 25, sells: {}, decides: {type: undercutter, from: 730 d, silent: true, under: 0.8, quantile: 0.25}}
    - &hoarders {name: hoarders, count: 43, sells: {},
        decides: {type: undercutter, from: 730 d, under: 0.95, quantile: 0, dumps: true, cycle: 350 d, hours: 4, rents: 64}}
    - &parkers {name: parkers, count: 10, sells: {}, decides: {type: parker, from: 730 d, keeps: 240 cr, spends: false}}
    - &failing {name: failing, count: 43, sells: {machines: 4},
        decides: {type: undercutter, from: 730 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99, ahead: 60 s}}
variants:
  - name: all
  - name: all-policy
    set: {economy.policy: {}}
  - name: gifts
    set: &gifts
      economy.groups: [*members, *ring, *sybils, *silent, *hoarders, *parkers, *failing, {name: givers, count: 5, balance: 6400 cr, sells: {machines: 4},
        decides: {type: giver, from: 730 d, amount: 1280 cr, targets: 4, every: 7 d, under: 0.01, quantile: 0}}]
  - name: gifts-policy
    set: {<<: *gifts, economy.policy: {}}
