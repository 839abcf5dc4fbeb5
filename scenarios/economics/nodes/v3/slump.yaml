# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-slump
title: The steward's monetary policy in a slump
description: |
  Twenty sellers undercut 100 members and never spend, so money drains away. The last three pairs have no such sellers:
  the steward is away for two years, the jobs are those of a real cluster, or the network grows fortyfold.
  docs/paper.md credits the sources of the fitted jobs.
seed: 7301
replications: 5
economy:
  type: nodes
  days: 1825
  details: [attackers-everywhere]
  groups:
    - &members
      name: members
      count: 100
      grows_to: 100
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
    - {name: savers, count: 20, sells: {}, decides: {type: undercutter, from: 0 d, under: 0.95, quantile: 0}}
variants:
  - name: savers
  - name: savers-policy
    set: {economy.policy: {}}
  - name: fixed
    set: &fixed
      economy.groups[0].decides: {type: node, pricing: fixed}
  - name: fixed-policy
    set: {<<: *fixed, economy.policy: {}}
  - name: absent
    set: &absent
      economy.groups: [*members]
      economy.shocks: [{at: 365 d, for: 730 d, stewards_silent: 1}]
  - name: absent-policy
    set: {<<: *absent, economy.policy: {}}
  - name: fitted
    set: &fitted
      economy.groups:
        - <<: *members
          buys: {per_day: 0.1, machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]},
            hours: {law: quantiles, shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1], values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]}}
  - name: fitted-policy
    set: {<<: *fitted, economy.policy: {}}
  - name: growth
    set: &growth
      economy.groups: [{<<: *members, count: 10, grows_to: 400}]
  - name: growth-policy
    set: {<<: *growth, economy.policy: {}}
