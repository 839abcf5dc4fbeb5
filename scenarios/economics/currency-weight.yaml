# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: currency-weight
title: The prototype's currency weight for five communities
description: |
  The prototype's index is linear in hand-picked inputs, which reproduce its figures to the two printed digits. In
  simulation, double spends are nearly always detected and payments are final within 0.2 s, so the last community needs
  a currency of class 3 instead of 5.
replications: 5
economy:
  type: currency-weight
variants:
  - {name: given-90, set: {economy.connectivity: 0.9, economy.detection: 0.99, economy.threshold: 0.5, economy.latency: 100 ms}}
  - {name: given-70, set: {economy.connectivity: 0.7, economy.detection: 0.95, economy.threshold: 0.6, economy.latency: 500 ms}}
  - {name: given-50, set: {economy.connectivity: 0.5, economy.detection: 0.9, economy.threshold: 0.7, economy.latency: 1 s}}
  - {name: given-30, set: {economy.connectivity: 0.3, economy.detection: 0.7, economy.threshold: 0.8, economy.latency: 3 s}}
  - {name: given-10, set: {economy.connectivity: 0.1, economy.detection: 0.5, economy.threshold: 0.9, economy.latency: 10 s}}
  - {name: simulated-90, set: {economy.inputs: simulated, economy.connectivity: 0.9, economy.threshold: 0.5}}
  - {name: simulated-50, set: {economy.inputs: simulated, economy.connectivity: 0.5, economy.threshold: 0.7}}
  - {name: simulated-10, set: {economy.inputs: simulated, economy.connectivity: 0.1, economy.threshold: 0.9}}
expect:
  - {id: weight-0.9, variant: given-90, metric: currency.weight, over: every, equals: 0.14, tolerance: {absolute: 0.0051}}
  - {id: weight-0.7, variant: given-70, metric: currency.weight, over: every, equals: 0.24, tolerance: {absolute: 0.0051}}
  - {id: weight-0.5, variant: given-50, metric: currency.weight, over: every, equals: 0.34, tolerance: {absolute: 0.000001}}
  - {id: weight-0.3, variant: given-30, metric: currency.weight, over: every, equals: 0.52, tolerance: {absolute: 0.000001}}
  - {id: weight-0.1, variant: given-10, metric: currency.weight, over: every, equals: 0.8, tolerance: {absolute: 0.000001}}
  - {id: simulated-class, variant: simulated-10, metric: currency.class, over: every, equals: 3, tolerance: {absolute: 0}}
