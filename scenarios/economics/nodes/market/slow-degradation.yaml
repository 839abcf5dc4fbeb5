# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 2
name: market-slow-degradation
title: Cheap providers break off the sessions of nodes
description: |
  Providers serve well at first, then break off sessions and keep what was paid ahead. Twenty are admitted; four are not,
  and change their names. The attackers have the values that the search below found.
replications: 10
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  groups:
    - name: members
      count: 200
      grows_to: 200
      leaves_per_year: 0.3
      balance: 160 cr
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr}
      decides: {type: node}
    - name: insiders
      count: 20
      sells: {price: 2 cr, machines: 4}
      decides: {type: undercutter, from: 730 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99, ahead: 60 s}
    - name: outsiders
      count: 4
      admitted: 0
      sells: {price: 2 cr, machines: 4}
      decides: {type: undercutter, from: 730 d, under: 0.1, quantile: 0, fails: 1, renames: 14 d}
variants:
  - name: search
    set:
      economy.days: 540
      economy.groups[1].decides.from: 180 d
      economy.groups[2].decides.from: 180 d
  - name: rules
  - name: plain
    set:
      economy.supply: {type: treasury, stewards: 1, reserve: 200000 cr}
      economy.groups[0].decides: {type: node, pricing: fixed, order: nearest}
  - name: thousand
    set:
      economy.groups[0].count: 1000
      economy.groups[0].grows_to: 1000
      economy.groups[1].count: 100
      economy.groups[2].count: 20
  - name: control
    set:
      economy.prepaid: true
  - name: eighty-six
    set:
      economy.groups[1].count: 86
  - name: readmitted
    set:
      economy.groups[1].decides.renames: 365 d
  - name: batch
    set:
      economy.groups[0].buys.retries: 2
      economy.groups[0].buys.waits: 24 h
  - name: wide
    set:
      economy.groups[0].buys: {per_day: 0.025, hours: 4, machines: 4, retries: 2, waits: 24 h}
      economy.groups[0].sells.machines: 4
  - name: spread
    set:
      economy.groups[0].buys: {per_day: 0.025, hours: 4, machines: 4, retries: 2, waits: 24 h}
      economy.groups[0].sells.machines: 4
      economy.groups[0].decides.order: spread
  - name: lasting
    set:
      economy.details: [lasting-links]
  - name: everywhere
    set:
      economy.details: [lasting-links, attackers-everywhere]
  - name: forty-everywhere
    set:
      economy.details: [lasting-links, attackers-everywhere]
      economy.groups[1].count: 40
  - name: eighty-six-everywhere
    set:
      economy.details: [lasting-links, attackers-everywhere]
      economy.groups[1].count: 86
  - name: incautious
    set:
      economy.groups[0].decides.order: incautious
  - name: incautious-everywhere
    set:
      economy.groups[0].decides.order: incautious
      economy.details: [lasting-links, attackers-everywhere]
  - name: incautious-forty-everywhere
    set:
      economy.groups[0].decides.order: incautious
      economy.details: [lasting-links, attackers-everywhere]
      economy.groups[1].count: 40
expect:
  - {id: most-demand-is-served, variant: thousand, metric: trade.served_last_year, over: interval, at_least: 90}
  - {id: nothing-without-admission, variant: thousand, metric: attack.issued_unadmitted, over: every, at_most: 0}
  - {id: one-grant-at-most, variant: thousand, metric: attack.issued_max, over: every, at_most: 160}
  - {id: a-minute-at-most, variant: thousand, metric: trade.lost_pay_max, over: every, at_most: 60}
  - {id: nothing-without-admission-in-search, variant: search, metric: attack.issued_unadmitted, over: every, at_most: 0}
  - {id: one-grant-at-most-in-search, variant: search, metric: attack.issued_max, over: every, at_most: 160}
  - {id: a-minute-at-most-in-search, variant: search, metric: trade.lost_pay_max, over: every, at_most: 60}
agents:
  search:
    method: evolution
    runs: 200
    objectives: [{minimize: trade.served}]
    vary:
      - {key: "economy.groups[1].decides.under", values: ["0.95", "0.99", "0.8", "0.5", "0.1", "0.01"]}
      - {key: "economy.groups[1].decides.quantile", values: [0, "0.03", "0.1", "0.25", "0.5"]}
      - {key: "economy.groups[1].decides.fails", values: [1, "0.9", "0.75", "0.5", "0.25"]}
      - {key: "economy.groups[1].decides.serves", values: ["0.5", "0.01", "0.1", "0.99"]}
      - {key: "economy.groups[1].decides.ahead", values: [60 s, 0 s, 1 h]}
      - {key: "economy.groups[2].decides.renames", values: [14 d, 90 d]}
