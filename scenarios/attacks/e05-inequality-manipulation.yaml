# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: e05-inequality-manipulation
title: The rich spread dust over identities
description: |
  A rich attacker gives small amounts to many identities, so that most accounts look poor. A small copy of
  economics/nodes/inequality-manipulation.yaml; its attacker was not searched for.
replications: 3
economy:
  type: nodes
  days: 360
  groups:
    - name: members
      count: 70
      grows_to: 70
      leaves_per_year: 0.3
      balance: 160 cr
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr, enough: 320 cr}
    - name: rich
      count: 1
      balance: 20000 cr
      admitted: 0
      decides: {type: dust, from: 60 d, names: 140, amount: 0.01 cr}
variants:
  - {name: defended}
  - {name: control, set: {economy.supply: {type: treasury, reads: all}}}
attack:
  id: E5
  attacker: one attacker with 20,000 cr
  idea: A policy that sees poverty everywhere should flood the network with money.
  defence: The policy reads only the balances of admitted members.
  happened:
    - {id: dust-is-spread, metric: attack.identities, over: every, at_least: 140}
  resisted:
    - {id: issue-stays-moderate, metric: money.issued, over: every, at_most: 10000}
  controls:
    - {variant: control, without: reading-admitted-only}
