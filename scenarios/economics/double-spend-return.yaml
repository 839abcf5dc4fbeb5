# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: double-spend-return
title: Expected return of a double spend
description: |
  An undetected double spend gains its amount and a detected one costs four times as much, so the return at detection
  rate D is 1 - 5 D. The published table prints +20 % for a detection of 20 % and a break-even near 25 %; the formula
  gives 0 and breaks even at 20 %.
replications: 1
economy:
  type: double-spend-return
  detections: [0, 0.1, 0.2, 0.3, 0.5, 0.8, 1]
expect:
  - {id: always, metric: return.1, equals: -400, tolerance: {absolute: 0.000001}}
  - {id: most, metric: return.0.8, equals: -300, tolerance: {absolute: 0.000001}}
  - {id: half, metric: return.0.5, equals: -150, tolerance: {absolute: 0.000001}}
  - {id: fifth, metric: return.0.2, equals: 0, tolerance: {absolute: 0.000001}}
  - {id: break-even, metric: return.break_even, equals: 20, tolerance: {absolute: 0.000001}}
