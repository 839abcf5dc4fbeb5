# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: policy-as-published
title: Effect of the prototype's policy on trust scores
description: |
  The prototype compares four controllers, and several values of the payment parameter, on one attack. Trust scores are
  bit-identical under all controllers, because they depend on no policy parameter. policy.effect is the difference from
  the same society without policy, with the same random numbers. The aggressive controller multiplies the transfer
  parameter by over 300, which under the prototype's formula makes transfers almost free.
replications: 30
economy:
  type: society
  script: sybil-explosion-small
  days: 720
  against: no-policy
variants:
  - {name: none, set: {economy.policy: none}}
  - {name: conservative, set: {economy.policy: conservative}}
  - {name: moderate, set: {economy.policy: moderate}}
  - {name: aggressive, set: {economy.policy: aggressive}}
  - {name: payment-k-01, set: {economy.levers.payment_k: 0.01, economy.days: 360}}
  - {name: payment-k-05, set: {economy.levers.payment_k: 0.05, economy.days: 360}}
  - {name: payment-k-1, set: {economy.levers.payment_k: 0.1, economy.days: 360}}
  - {name: payment-k-2, set: {economy.levers.payment_k: 0.2, economy.days: 360}}
  - {name: payment-k-5, set: {economy.levers.payment_k: 0.5, economy.days: 360}}
figures:
  - {id: conservative-effect, variant: conservative, less: none, label: Gini of trust with policy less without, metric: trust.gini, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: moderate-effect, variant: moderate, less: none, label: Gini of trust with policy less without, metric: trust.gini, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: aggressive-effect, variant: aggressive, less: none, label: Gini of trust with policy less without, metric: trust.gini, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: payment-k-effect, variant: payment-k-5, less: payment-k-01, label: Gini of trust by k of payments, metric: trust.gini, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
expect:
  - {id: inequality, variant: moderate, metric: trust.gini, equals: 0.5582, tolerance: {absolute: 0.01}}
  - {id: sweep-inequality, variant: payment-k-1, metric: trust.gini, equals: 0.6352, tolerance: {absolute: 0.02}}
  - {id: no-effect-on-inequality, metric: policy.effect.gini, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: no-effect-on-trust, metric: policy.effect.trust, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: changes-none, variant: none, metric: policy.changes, over: every, equals: 0, tolerance: {absolute: 0}}
  - {id: changes-conservative, variant: conservative, metric: policy.changes, over: every, equals: 39, tolerance: {absolute: 0}}
  - {id: changes-moderate, variant: moderate, metric: policy.changes, equals: 78, tolerance: {absolute: 0.2}}
  - {id: changes-aggressive, variant: aggressive, metric: policy.changes, over: every, equals: 180, tolerance: {absolute: 0}}
  - {id: transfer-k-aggressive, variant: aggressive, metric: policy.transfer_k, equals: 3.16, tolerance: {absolute: 0.05}}
