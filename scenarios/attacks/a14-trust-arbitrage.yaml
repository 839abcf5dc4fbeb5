# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: trust-arbitrage
title: Trust earned in one community, spent in another
description: |
  Two communities have one provider in common. Four sellers work honestly in the first and defraud every consumer of the
  second, three times a year.
replications: 30
economy:
  type: society
  script: trust-arbitrage
  days: 360
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: shared-views, set: {economy.rules: {base: connected, views: shared}}}
attack:
  id: A14
  retired: >-
    In protocol v2, a node's trust comes only from its own trades; see attack S6.
  attacker: four sellers whom one community trusts
  idea: |
    A global trust score can be earned where it is cheap and spent elsewhere.
  defence: |
    A community uses its own experience, and trust passed on by common providers. One such provider passes on at most an
    eighth of the other community's score.
  happened:
    - {id: the-other-town-is-defrauded, metric: detection.hostile, over: every, at_least: 4}
  resisted:
    - {id: believed-as-far-as-the-path-reaches, metric: fraud.believed, over: every, at_most: 0.125}
    - {id: arbitrage-loses, metric: attack.return, over: interval, at_most: 0}
  controls:
    - {variant: shared-views, without: own-views}
  measures: {return: attack.return, detection: detection.days}
