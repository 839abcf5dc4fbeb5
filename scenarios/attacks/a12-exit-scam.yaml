# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: exit-scam
title: An exit scam after years of honesty
description: |
  After one month to four years of honest work, sellers take a day's payment from every consumer at once, deliver
  nothing, and leave a month later. This pays after a long enough wait, because earned trust can be spent. The scenario
  checks the break-even time.
replications: 30
economy:
  type: society
  script: exit-scam
  days: 1470
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: connected}
  - {name: no-penalty, set: {economy.trust.failure_penalty: 0}}
attack:
  id: A12
  retired: >-
    In protocol v2, no consumer pays a day in advance. For abuse of long-earned trust, see attack S15.
  attacker: 39 sellers who wait for 30 to 1440 days, in steps of 120
  idea: |
    A seller that is about to leave looks like any other.
  defence: |
    Undelivered work costs trust, and a surety pays what trust does not cover. A seller with little trust gains little,
    and one with much loses it. This only delays the break-even.
  happened:
    - {id: consumers-are-defrauded, metric: detection.hostile, over: every, at_least: 39}
  resisted:
    - {id: pays-only-after-600-days, metric: attack.unprofitable_until, over: interval, at_least: 600}
  controls:
    - {variant: no-penalty, without: trust-penalty}
  measures: {return: attack.return, detection: detection.days, break_even: attack.break_even}
