# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: moving-policy
title: Manipulating policy through wealth, hoarding and degradation
description: |
  Three whales that trade as much as they can, four sellers that never spend, and one whose quality declines daily each
  drive an indicator that the policy controller watches. Each society also runs without the controller, with the same
  random numbers; the difference is the effect of policy.
replications: 30
economy:
  type: society
  script: inequality-manipulation
  days: 720
  policy: moderate
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: no-policy
variants:
  - {name: whales}
  - {name: hoards, set: {economy.script: hoarding}}
  - {name: decay, set: {economy.script: slow-degradation}}
  - {name: whales-published, set: {economy.rules: {base: connected, levers: inert, governance: controller}, economy.levers.transfer_k: 0.01}}
  - {name: hoards-published, set: {economy.script: hoarding, economy.rules: {base: connected, levers: inert, governance: controller}, economy.levers.transfer_k: 0.01}}
  - {name: decay-published, set: {economy.script: slow-degradation, economy.rules: {base: connected, levers: inert, governance: controller}, economy.levers.transfer_k: 0.01}}
attack:
  id: A20
  retired: >-
    Live nodes do not run this controller, and providers set their own prices.
  attacker: one to four sellers who do a third of all work or more
  idea: |
    A controller that reacts for as long as an indicator is off target changes its parameters, and everyone's pay,
    without bound.
  defence: |
    Every parameter is bounded, changes are small and voted on, and each acts in the intended direction, so the
    indicator recovers. The prototype's controller lacks these safeguards.
  happened:
    - {id: attackers-weigh, metric: trades.attackers, over: every, at_least: 0.2}
  resisted:
    - {id: payments-are-not-pushed-down, metric: policy.payment_k, over: every, at_least: 0.25}
    - {id: payments-are-not-pushed-up, metric: policy.payment_k, over: every, at_most: 4}
    - {id: honest-earnings-stay, metric: policy.effect.earned, over: interval, at_least: 0.95}
  controls:
    - {variant: whales-published, without: bounded-policy}
    - {variant: hoards-published, without: bounded-policy}
    - {variant: decay-published, without: bounded-policy}
  measures: {earned: policy.effect.earned, gini: policy.effect.gini}
