# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: trust-engine
title: Six cases of trust scores being earned, faked and lost
description: |
  The scenarios of the prototype's trust engine, under its rules. A ring of identities that praise each other outscores
  honest providers, although it is detected and weighted at a fifth. All accusations by non-customers are rejected. A
  fraudster that built trust for half a year loses nearly all of it within a month.
replications: 30
economy:
  type: society
  script: normal-trade
  days: 180
  policy: none
variants:
  - {name: normal-trade, set: {economy.script: normal-trade}}
  - {name: sybil-praise, set: {economy.script: sybil-praise, economy.days: 90}}
  - {name: false-accusations, set: {economy.script: false-accusations, economy.days: 90}}
  - {name: long-con, set: {economy.script: long-con, economy.days: 210}}
  - {name: new-entrant, set: {economy.script: new-entrant, economy.days: 240}}
  - {name: donations, set: {economy.script: donations, economy.days: 60}}
  - {name: donation-bids, set: {economy.script: donations, economy.days: 60, economy.rules.donations: bids}}
expect:
  # .3 trades a day of 9 weighted hours of quality .95 earn 36 in half a year; 1.5 more is for age
  - {id: normal-trust, variant: normal-trade, metric: trust.mean.provider, equals: 37.9, tolerance: {absolute: 2}}
  - {id: ring-outdoes-the-honest, variant: sybil-praise, metric: trust.mean.attacker, at_least: 25}
  - {id: ring-outdoes-the-honest-control, variant: sybil-praise, metric: trust.mean.provider, at_most: 15}
  - {id: ring-is-found, variant: sybil-praise, metric: cluster.prevalence, over: every, equals: 0.625, tolerance: {absolute: 0}}
  - {id: accusations-are-refused, variant: false-accusations, metric: accusations.accepted, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: accusations-are-tried, variant: false-accusations, metric: accusations.refused, over: every, at_least: 5}
  - {id: swindler-falls, variant: long-con, metric: trust.mean.attacker, at_most: 10}
  - {id: donor, variant: donations, metric: trust.mean.donor, equals: 37, tolerance: {absolute: 4}}
  - {id: donor-who-pays, variant: donation-bids, metric: trust.mean.donor, equals: 49, tolerance: {absolute: 6}}
  - {id: complaints-count, variant: long-con, metric: accusations.accepted, over: every, at_least: 1}
