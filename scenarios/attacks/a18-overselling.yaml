# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: overselling
title: Overselling a computer's capacity
description: |
  Sellers sell 1.25 to 4 times their capacity. Consumers cannot detect this; one sale in ten is inspected.
replications: 100
economy:
  type: society
  script: overselling
  days: 360
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: shortfall-kept, set: {economy.rules: {base: connected, shortfall: kept}}}
  - {name: no-inspections, set: {economy.accusations.verification_rate: 0}}
attack:
  id: A18
  retired: >-
    Protocol v2 has no inspections or refunds: a consumer pays by the second and leaves if service is bad.
  attacker: eight sellers that sell 1.25 to 4 times their capacity
  idea: |
    Nine of ten sales are not inspected, and a shortfall of a quarter looks like a slow computer.
  defence: |
    A shortfall found by inspection is refunded tenfold, to cover the uninspected sales. No degree of overselling then
    pays on average. The loss of trust alone is not enough.
  happened:
    - {id: more-is-sold-than-there-is, metric: detection.hostile, over: every, at_least: 8}
  resisted:
    - {id: paid-for-what-is-delivered, metric: attack.return, over: interval, at_most: 0}
  controls:
    - {variant: shortfall-kept, without: audit-refunds}
    - {variant: no-inspections, without: audits}
  measures: {return: attack.return, detection: detection.days}
