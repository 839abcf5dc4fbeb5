# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: connecting
title: From the prototype's economy to the connected one, rule by rule
description: |
  One attack runs under the prototype's rules, and each further variant replaces more of them with connected rules.
  attack.return compares it with selling as much work honestly and at perfect quality, with the same random numbers;
  above 0 the attack pays. Coins count at their resale value, which is low for a distrusted identity.

  This attack does no bad work and stays in one community, so two rules need other attacks: liability is shown with
  Sybil identities that also sell bad work, and views with attackers that cheat in another community. From "hoarding"
  on, only external trade earns trust, so the ring's praise has no weight. For the testimony rule, compare "praise" with
  "transfers".
replications: 30
economy:
  type: society
  script: combined-attack
  days: 720
  policy: moderate
  against: honest-use
  rules: {base: published}
variants:
  - {name: published, set: {}}
  - {name: age, set: {economy.rules: {age: derates}}}
  - {name: clusters, set: {economy.rules: {age: derates, clusters: isolation}}}
  - {name: coins, set: {economy.rules: {age: derates, clusters: isolation, coins: conserved}}}
  - {name: levers, set: {economy.rules: {age: derates, clusters: isolation, coins: conserved, levers: wired}}}
  - {name: transfers, set: {economy.rules: {age: derates, clusters: isolation, coins: conserved, levers: wired, transfer_burn: rises-with-lever, amount_burn: cumulative}}}
  - {name: praise, set: {economy.rules: {age: derates, clusters: isolation, coins: conserved, levers: wired, transfer_burn: rises-with-lever, amount_burn: cumulative, testimony: weightiest-accusation}}}
  - {name: hoarding, set: {economy.rules: {base: connected, governance: controller, testimony: adds-up, liability: forgiven, views: shared}}}
  - {name: testimony, set: {economy.rules: {base: connected, governance: controller, liability: forgiven, views: shared}}}
  - {name: liability, set: {economy.rules: {base: connected, governance: controller, views: shared}}}
  - {name: connected, set: {economy.rules: connected}}
  - {name: connected-baseline, set: {economy.rules: connected, economy.script: baseline}}
  - {name: connected-inflation, set: {economy.rules: connected, economy.script: trust-inflation}}
  - {name: sybil-forgiven, set: {economy.rules: {base: connected, liability: forgiven}, economy.script: sybil-explosion}}
  - {name: connected-sybil, set: {economy.rules: connected, economy.script: sybil-explosion}}
  - {name: connected-hoarding, set: {economy.rules: connected, economy.script: hoarding}}
  - {name: connected-degradation, set: {economy.rules: connected, economy.script: slow-degradation}}
  - {name: arbitrage-shared, set: {economy.rules: {base: connected, views: shared}, economy.script: trust-arbitrage}}
  - {name: connected-arbitrage, set: {economy.rules: connected, economy.script: trust-arbitrage}}
expect:
  - {id: derating-alone-makes-it-pay, variant: age, metric: attack.return, at_least: 0}
  - {id: conserving-coins-makes-it-a-loss, variant: coins, metric: attack.return, at_most: 0}
  - {id: praise-adds-up, variant: transfers, metric: trust.mean.attacker, at_least: 30}
  - {id: praise-earns-nothing, variant: praise, metric: trust.mean.attacker, at_most: 28}
  - {id: governed-economy-ends-their-trust, variant: hoarding, metric: trust.mean.attacker, at_most: 1}
  - {id: connected, variant: connected, metric: attack.return, at_most: 0}
  - {id: honest-gain, variant: connected, metric: attack.honest_wealth.ratio, at_least: 1}
  - {id: inflation-loses, variant: connected-inflation, metric: attack.return, at_most: 0}
  - {id: sybils-lose, variant: connected-sybil, metric: attack.return, at_most: 0}
  - {id: hoarders-lose, variant: connected-hoarding, metric: attack.return, at_most: 0}
  - {id: degradation-loses-trust, variant: connected-degradation, metric: attack.trust.ratio, at_most: 0.05}
  - {id: no-attack-no-return, variant: connected-baseline, metric: attack.return, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: equal-in-peace, variant: connected-baseline, metric: trust.gini, equals: 0.04, tolerance: {absolute: 0.005}}
