# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-in-full
title: Forty members, with none, ten or all of them in full
description: |
  The same people want the same jobs in each variant. On the shared ledger a session is a lock and a closing; with a full node it is
  every message of the real state machines. A difference between the variants is an error of the model.
seed: 3031
replications: 6
economy:
  type: nodes
  days: 40
  groups:
    - name: members
      count: 40
      grows_to: 40
      leaves_per_year: 0.3
      buys: {per_day: 0.2, hours: {law: choice, values: [1, 1, 2, 2, 4, 14]}}
      sells: {price: 1 cr}
variants:
  - name: none
  - name: some
    set: {full_nodes: {members: {members: 10}}}
  - name: all
    set: {full_nodes: {members: {members: 40}}}
compare: {metrics: [trade.served, trade.served_hours, price.paid, price.median, money.per_member, money.gini]}
