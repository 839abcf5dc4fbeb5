# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: moving-policy
title: Wealth, hoards and decay that are to move policy
description: |
  Three whales who trade as much as they can, four sellers who never spend, and one whose work gets worse day by day each drive
  a number that the controller of the economy watches. Every society is run again without a controller, with the same luck: what
  policy changes is the difference, even if it is none.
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
    Nodes have no policy that could be moved: prices are what providers ask.
  attacker: one to four sellers who do a third of all work or more
  idea: |
    A controller that answers a number for as long as it is off moves its levers without end, and with them what everybody is
    paid.
  defence: |
    Every lever has bounds, steps are small and put to a vote, and the levers act the way they are meant to, so that the number
    comes back. The published controller has neither.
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
