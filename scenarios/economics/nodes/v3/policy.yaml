# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-policy
title: The steward's monetary policy against each attack
description: |
  Each attack on 100 members, without a policy and with the default one. Variants meet the same people with the same jobs.
  The first nine attacks are those of attacks.yaml, failing.yaml and worst.yaml. In the last two, the steward's owner approves false identities.
seed: 7301
replications: 5
economy:
  type: nodes
  days: 1825
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 100
      grows_to: 100
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
    - {name: ring, count: 1, decides: {type: ring, from: 730 d, names: 5, amount: 10 cr, hours: 21}}
variants:
  - name: ring
  - name: ring-policy
    set: {economy.policy: {}}
  - name: sybils
    set: &sybils
      economy.groups[1]: {name: sybils, count: 1, admitted: 0, decides: {type: sybil, from: 730 d, names: 1000, admitted: 10, hours: 12}}
  - name: sybils-policy
    set: {<<: *sybils, economy.policy: {}}
  - name: silence
    set: &silence
      economy.groups[1]: {name: silent, count: 25, sells: {}, decides: {type: undercutter, from: 730 d, silent: true, under: 0.8, quantile: 0.25}}
      economy.shocks: [{at: 730 d, for: 90 d, stewards_silent: 1, witnesses_silent: 6}]
  - name: silence-policy
    set: {<<: *silence, economy.policy: {}}
  - name: hoarders
    set: &hoarders
      economy.groups[1]: {name: hoarders, count: 43, sells: {},
        decides: {type: undercutter, from: 730 d, under: 0.95, quantile: 0, dumps: true, cycle: 350 d, hours: 4, rents: 64}}
  - name: hoarders-policy
    set: {<<: *hoarders, economy.policy: {}}
  - name: corner
    set: &corner
      economy.days: 540
      economy.groups[1]: {name: hoarders, count: 43, sells: {},
        decides: {type: undercutter, from: 180 d, under: 0.95, quantile: 0.1, dumps: true, cycle: 350 d, hours: 8000, rents: 1}}
  - name: corner-policy
    set: {<<: *corner, economy.policy: {}}
  - name: parkers
    set: &parkers
      economy.groups[1]: {name: parkers, count: 10, sells: {}, decides: {type: parker, from: 730 d, keeps: 240 cr, spends: false}}
  - name: parkers-policy
    set: {<<: *parkers, economy.policy: {}}
  - name: givers
    set: &givers
      economy.groups[1]: {name: givers, count: 5, balance: 6400 cr, sells: {machines: 4},
        decides: {type: giver, from: 730 d, amount: 1280 cr, targets: 4, every: 7 d, under: 0.01, quantile: 0}}
  - name: givers-policy
    set: {<<: *givers, economy.policy: {}}
  - name: failing
    set: &failing
      economy.groups[1]: {name: failing, count: 43, sells: {machines: 4},
        decides: {type: undercutter, from: 730 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99, ahead: 60 s}}
  - name: failing-policy
    set: {<<: *failing, economy.policy: {}}
  - name: worst
    set: &worst
      economy.groups[0].sells.price: 2 cr
      economy.groups[1]: {name: insiders, count: 43, sells: {price: 2 cr, machines: 4}, decides: {type: schedule, attacker: true, strategies: [
        {price_basis: configured, price_percent: 50},
        {from: 182 d, price_basis: lowest, price_percent: 300, failing_percent: 100, fail_rate_percent: 75,
         lying_percent: 100, false_complaints: 2, victims_percent: 25}]}}
  - name: worst-policy
    set: {<<: *worst, economy.policy: {}}
  - name: flood
    set: &flood
      economy.groups[1]: {name: flood, count: 1, admitted: 0, decides: {type: sybil, from: 730 d, names: 300, admitted: 300, hours: 12}}
  - name: flood-policy
    set: {<<: *flood, economy.policy: {}}
  - name: farm
    set: &farm
      economy.groups[1]: {name: farm, count: 10, decides: {type: undercutter, from: 730 d, dumps: true, renames: 30 d, hours: 12}}
  - name: farm-policy
    set: {<<: *farm, economy.policy: {}}
