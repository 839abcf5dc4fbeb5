# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: transfer-splitting
title: Moving wealth in small amounts
description: |
  Splitting a transfer into median-sized amounts defeats the prototype's charge on large transfers: 25 000 coins arrive
  instead of 4 751. A charge on a pair's total within a window resists this, as long as the window outlasts the patience
  of the attacker.
replications: 1
economy:
  type: identity-rotation
variants:
  - {name: split, set: {economy.amount_basis: single-transfer, economy.split: 500}}
  - {name: split-window, set: {economy.amount_basis: cumulative, economy.split: 500}}
  - {name: split-patient, set: {economy.amount_basis: cumulative, economy.split: 500, economy.transfers_per_day: 1, economy.window_days: 30}}
expect:
  - {id: split-delivered, variant: split, metric: wealth.delivered, equals: 25000, tolerance: {absolute: 0.5}}
  - {id: window-delivered, variant: split-window, metric: wealth.delivered, equals: 4751, tolerance: {absolute: 0.5}}
  - {id: patience-pays, variant: split-patient, metric: wealth.delivered, at_least: 5000}
