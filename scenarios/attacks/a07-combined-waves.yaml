# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: combined-waves
title: Waves of combined attacks
description: |
  On days 100, 250, 400 and 550, three to seven attackers join with five identities each. They trade among themselves,
  accuse every honest provider, defraud every consumer on their fiftieth day, and leave. The society has recovered when
  honest providers' trust, their monthly earnings and consumers' monthly losses are all within 5 % of a run without
  attacks, which takes at least a month.
replications: 30
economy:
  type: society
  script: combined-waves
  days: 700
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: accusations-add-up, set: {economy.rules: {base: connected, testimony: adds-up}}}
attack:
  id: A7
  retired: >-
    Protocol v2 ignores accusations, and a fraud ends after a minute; see attacks S2 and S14.
  attacker: up to seven attackers with five identities each, four times
  idea: |
    Many identities accuse honest providers at once, so that consumers trust none of them. A fraud follows.
  defence: |
    Only the strongest accusation counts, so honest providers' trust hardly changes.
  happened:
    - {id: attackers-came, metric: detection.hostile, over: every, at_least: 19}
  resisted:
    - {id: recovers-within-40-days, metric: attack.recovery, over: interval, at_most: 40}
    - {id: waves-lose, metric: attack.return, over: interval, at_most: 0}
  controls:
    - {variant: accusations-add-up, without: weighted-testimony}
  measures: {return: attack.return, detection: detection.days, recovery: attack.recovery}
