# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-closed-forms
title: The model against exact results, on protocol v3
description: |
  With money for M sessions among n like members, M / (M + n - 1) of rare, short jobs are served; each member has half a
  session's price besides, for its fees. With ample money, the cloud gets the share of jobs that Erlang B gives.
seed: 3001
replications: 10
warm_up: 400 d
economy:
  type: nodes
  days: 2400
  supply: {type: fixed, gift: 0 cr}
  groups:
    - {name: members, count: 20, balance: 15 cr, buys: {per_day: 0.1, hours: 0.1}, sells: {price: 100 cr}, decides: {type: steady}}
variants:
  - name: one-session
  - name: erlang
    set:
      warm_up: 5 d
      economy.days: 80
      economy.groups:
        - {name: buyer, count: 1, balance: 100000 cr, buys: {per_day: 42, hours: {law: lognormal, mean: 4}}, decides: {type: steady}}
        - {name: sellers, count: 10, sells: {price: 1 cr}, decides: {type: steady}}
expect:
  - {id: one-session, variant: one-session, metric: trade.served, equals: 51.282, tolerance: {standard_errors: 3}}
  - {id: erlang, variant: erlang, metric: trade.no_seller, equals: 7.874, tolerance: {standard_errors: 3}}
