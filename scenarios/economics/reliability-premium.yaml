# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: reliability-premium
title: Price premium of reliable providers, as in the prototype
description: |
  Fifteen providers cancel a session when a competing bid is 3, 1.8 or 1.3 times the agreed rate. The market runs twice:
  consumers pay all providers alike, or offer less to those that cancel more often. Reliability then earns a premium of
  about 7 %. The published figures come from one run, so tolerances are three standard deviations of one run. The
  published savings of consumers with cheap restarts are far too low.
replications: 30
economy:
  type: reliability-premium
  rounds: 10
figures:
  - {id: naive-reliable-rate, label: "rate, threshold 3.0, all paid alike", metric: rate.naive.reliable, published: 1.010, tolerance: {absolute: 0.02}}
  - {id: naive-average-rate, label: "rate, threshold 1.8, all paid alike", metric: rate.naive.average, published: 1.011, tolerance: {absolute: 0.02}}
  - {id: naive-fickle-rate, label: "rate, threshold 1.3, all paid alike", metric: rate.naive.fickle, published: 1.002, tolerance: {absolute: 0.02}}
  - {id: naive-reliable-completion, label: "jobs completed, threshold 3.0, all paid alike", metric: completion.naive.reliable, published: 100, tolerance: {absolute: 0.05}}
  - {id: naive-average-completion, label: "jobs completed, threshold 1.8, all paid alike", metric: completion.naive.average, published: 99.1, tolerance: {absolute: 0.3}}
  - {id: naive-fickle-completion, label: "jobs completed, threshold 1.3, all paid alike", metric: completion.naive.fickle, published: 96.2, tolerance: {absolute: 0.5}}
  - {id: reliable-rate, label: "rate, threshold 3.0, paid by reliability", metric: rate.informed.reliable, published: 1.014, tolerance: {absolute: 0.02}}
  - {id: average-rate, label: "rate, threshold 1.8, paid by reliability", metric: rate.informed.average, published: 0.999, tolerance: {absolute: 0.02}}
  - {id: fickle-rate, label: "rate, threshold 1.3, paid by reliability", metric: rate.informed.fickle, published: 0.942, tolerance: {absolute: 0.02}}
  - {id: reliable-completion, label: "jobs completed, threshold 3.0, paid by reliability", metric: completion.informed.reliable, published: 100, tolerance: {absolute: 0.05}}
  - {id: average-completion, label: "jobs completed, threshold 1.8, paid by reliability", metric: completion.informed.average, published: 98.9, tolerance: {absolute: 0.3}}
  - {id: fickle-completion, label: "jobs completed, threshold 1.3, paid by reliability", metric: completion.informed.fickle, published: 94.9, tolerance: {absolute: 0.85}}
  - {id: premium, label: premium for reliability, metric: premium, published: 7.7, tolerance: {absolute: 2.1}}
  - {id: gain-low, label: gain of consumers whose restarts cost 0.50 $, metric: gain.low, published: 0.1, tolerance: {absolute: 0.4}, verdict: contradicted}
  - {id: gain-medium, label: gain of consumers whose restarts cost 2 $, metric: gain.medium, published: 1.9, tolerance: {absolute: 0.8}}
  - {id: gain-high, label: gain of consumers whose restarts cost 5 $, metric: gain.high, published: 3.4, tolerance: {absolute: 1.7}}
expect:
  # The published criterion of a market that rewards reliability.
  - {id: reliability-pays, metric: premium, at_least: 5}
