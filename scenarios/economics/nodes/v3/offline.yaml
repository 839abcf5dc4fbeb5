# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-offline
title: Members that are not always online
description: |
  Each member is online on 90 or 60 % of the days. A rental stops when its provider or its consumer goes offline.
seed: 3011
replications: 10
economy:
  type: nodes
  days: 365
  supply: {type: grant}
  groups:
    - name: members
      count: 30
      grows_to: 30
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr, available: 0.9}
      decides: {type: node}
variants:
  - name: mostly-short
  - name: often-short
    set:
      economy.groups[0].sells.available: 0.6
  - name: mostly-long
    set:
      economy.groups[0].buys.hours: 20
  - name: often-long
    set:
      economy.groups[0].sells.available: 0.6
      economy.groups[0].buys.hours: 20
