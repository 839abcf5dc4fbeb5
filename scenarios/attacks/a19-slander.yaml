# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: slander
title: Thirty accusers against one provider
description: |
  Attackers have 1, 3, 10 or 30 identities. Four times a year, each identity buys a little from the attacker's victim
  and accuses it of bad work. The scenario compares the trust lost to thirty accusers with that lost to one.
replications: 30
economy:
  type: society
  script: slander
  days: 360
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: accusations-add-up, set: {economy.rules: {base: connected, testimony: adds-up}}}
attack:
  id: A19
  retired: >-
    Protocol v2 ignores accusations; see attack S14.
  attacker: eight attackers with up to 30 low-trust identities each
  idea: |
    If accusations add up, enough accusers can ruin any provider.
  defence: |
    Only the strongest accusation counts, so many accusers do no more harm than the most trusted one.
  happened:
    - {id: accusations-are-heard, metric: accusations.accepted, over: every, at_least: 40}
  resisted:
    - {id: harm-does-not-grow-with-accusers, metric: attack.dose.gain, over: interval, at_most: 0.01}
  controls:
    - {variant: accusations-add-up, without: weighted-testimony}
  measures: {return: attack.return, harm: attack.dose.most}
