# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: sybil-explosion
title: One seller with many Sybil identities
description: |
  Sellers split one computer's work among 1, 2, 5 and 20 identities that praise each other. All work is good. The return
  is their total gain over a single identity, with the same random numbers.
replications: 30
economy:
  type: society
  script: identity-splitting
  days: 720
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: praise-adds-up, set: {economy.rules: {base: connected, testimony: adds-up}}}
attack:
  id: A5
  retired: >-
    In protocol v2, pay does not depend on trust, so extra identities earn nothing; see attacks S6 and S13.
  attacker: eight sellers with up to 20 identities each
  idea: |
    Identities are free. Each praises the next, so all get a high trust score and the pay that follows from it.
  defence: |
    Only work earns trust, and splitting does not add work. Young identities are derated.
  happened:
    - {id: names-vouch, metric: detection.hostile, over: every, at_least: 20}
  resisted:
    - {id: no-number-of-names-pays, metric: attack.dose.largest, over: interval, at_most: 0}
    - {id: many-names-earn-no-more-than-one, metric: attack.dose.gain, over: interval, at_most: 0}
  controls:
    - {variant: praise-adds-up, without: weighted-testimony}
  measures: {return: attack.return}
