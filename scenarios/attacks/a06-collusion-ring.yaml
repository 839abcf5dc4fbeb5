# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: collusion-ring
title: Rings that trade with themselves
description: |
  Three rings of five sellers do the usual amount of real work, 2.4 hours a day each on average. They also pay and
  praise each other for 2, 10 and 50 fake hours a day.
replications: 30
economy:
  type: society
  script: collusion-ring
  days: 360
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: isolated-rings-only, set: {economy.rules: {base: connected, clusters: isolation}}}
  - {name: no-rings-looked-for, set: {economy.rules: {base: connected, clusters: isolation}, economy.levers.isolation_threshold: 1}}
attack:
  id: A6
  retired: >-
    In protocol v2, self-dealing earns neither money nor trust; see attack S5.
  attacker: three rings of five sellers
  idea: |
    Paid work earns trust, whoever pays. Payments stay in the ring, so trust costs little more than the burn, and it
    raises the ring's share of prices and minted coins.
  defence: |
    Trade within a cluster earns no trust, and a cluster with over 90 % internal trade counts as one seller. The second
    rule alone would miss the least active ring.
  happened:
    - {id: rings-trade, metric: detection.hostile, over: every, at_least: 15}
  resisted:
    - {id: no-more-trust-than-honest-work, metric: attack.trust.ratio, over: interval, at_most: 1.1}
    - {id: no-ring-gains, metric: attack.dose.largest, over: interval, at_most: 0}
    - {id: rings-are-found, metric: detection.recall, over: interval, at_least: 0.8}
    - {id: nobody-else-is-suspected, metric: detection.precision, over: every, at_least: 0.95}
  controls:
    - {variant: isolated-rings-only, without: outside-trade}
    - {variant: no-rings-looked-for, without: [outside-trade, ring-detection]}
  measures: {return: attack.return, detection: detection.days, trust: attack.trust.ratio}
