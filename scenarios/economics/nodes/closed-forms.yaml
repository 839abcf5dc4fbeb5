# yaml-language-server: $schema=../../scenario.schema.json
schema_version: 3
name: closed-forms
title: Thresholds and departures against exact results
description: |
  If nobody sells at k sessions, all divisions of the money up to k are equally likely. Money leaves with members
  exponentially. Each member has half a session's price besides, for its fees. v3/closed-forms.yaml has two more such results.
replications: 10
warm_up: 400 d
economy:
  type: nodes
  days: 2400
  supply: {type: fixed, gift: 0 cr}
  groups:
    - {name: members, count: 20, balance: 25 cr, buys: {per_day: 0.1, hours: 0.1}, sells: {price: 100 cr}, decides: {type: steady}}
variants:
  - name: threshold
    set:
      economy.groups[0].sells.enough: 50 cr
  - name: departures
    set:
      economy.days: 1826
      economy.groups[0].count: 200
      economy.groups[0].leaves_per_year: 0.3
      economy.groups[0].buys.per_day: 0.002
expect:
  - {id: threshold, variant: threshold, metric: trade.served, equals: 75.886, tolerance: {standard_errors: 3}}
  - {id: departures, variant: departures, metric: money.idle, equals: 77.687, tolerance: {standard_errors: 3}}
