# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: partition-spend
title: Double spends during a partition
description: |
  Each attacker spends the same coins on both sides; a victim accepts if it holds the payment, which in the prototype
  travels only one hop. The published counts, 0 of 3, 2 of 5 and 0 of 3, are single draws that depended on the order of
  a hash table. Both victims hold their payments with the probability (1/n + (1 - 1/n) p)^2, about one half, whatever
  the duration of the partition. All are detected after healing.
replications: 200
economy:
  type: partition-spend
variants:
  - {name: three, set: {economy.attackers: 3}}
  - {name: five, set: {economy.attackers: 5}}
  - {name: three-uneven, set: {economy.attackers: 3, economy.first_part: 0.3}}
expect:
  - {id: three, variant: three, metric: spends.accepted.part, equals: 50.69, tolerance: {standard_errors: 3}}
  - {id: five, variant: five, metric: spends.accepted.part, equals: 50.69, tolerance: {standard_errors: 3}}
  - {id: uneven, variant: three-uneven, metric: spends.accepted.part, equals: 51.0, tolerance: {standard_errors: 3}}
  - {id: noticed, variant: three, metric: spends.noticed, over: every, equals: 100, tolerance: {absolute: 0}}
