# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: scale
title: A thousand, ten thousand and a hundred thousand identities, five years each
description: |
  The same connected economy at three sizes, with a heavy tail of activity, arrivals and departures. The largest takes about a
  minute of one core and 2.5 GB.
replications: 1
economy:
  type: society
  script: metropolis
  days: 1825
  policy: none
  rules: connected
  levers: {payment_k: 1, transfer_k: 0.001}
variants:
  - {name: thousand, set: {economy.script: metropolis-1000}}
  - {name: ten-thousand, set: {economy.script: metropolis}}
  - {name: hundred-thousand, set: {economy.script: metropolis-100000}}
expect:
  - {id: ring-is-found, metric: cluster.prevalence, over: every, at_least: 0.03}
