# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: five-years
title: Five years with and without attacks, and shorter runs of attack and recovery
description: |
  The prototype's long runs and its second round of attacks, under its rules. It claims that nothing drifts after two
  years and that trust recovers between attacks; the charts show the measured behaviour.
replications: 30
economy:
  type: society
  script: five-years
  days: 1825
variants:
  - {name: peace, set: {economy.script: five-years}}
  - {name: attacks, set: {economy.script: five-years-of-attacks}}
  - {name: waves, set: {economy.script: waves, economy.days: 720}}
  - {name: recovery, set: {economy.script: recovery, economy.days: 720}}
expect:
  - {id: honest-after-attacks, variant: attacks, metric: trust.mean.provider, equals: 87, tolerance: {absolute: 3}}
  - {id: waves, variant: waves, metric: trust.gini, equals: 0.606, tolerance: {absolute: 0.02}}
  - {id: waves-changes, variant: waves, metric: policy.changes, over: every, equals: 78, tolerance: {absolute: 0}}
  - {id: recovery-accusations, variant: recovery, metric: accusations.accepted, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: attacks-accusations, variant: attacks, metric: accusations.accepted, over: every, equals: 0, tolerance: {absolute: 0}}
