# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-cloud
title: What a network of nodes costs a cloud, and who gains
description: |
  Up to 200 people join and stay only while it saves them dollars. Six in ten buy and sell, two only buy and two only sell.
seed: 3001
replications: 5
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  cloud: {price: 0.10}
  groups:
    - name: traders
      count: 12
      grows_to: 120
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node, calculates: {}}
    - name: buyers
      count: 4
      grows_to: 40
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      decides: {type: node, calculates: {}}
    - name: sellers
      count: 4
      grows_to: 40
      leaves_per_year: 0.3
      sells: {price: 1 cr}
      decides: {type: node, calculates: {}}
variants:
  - name: base
  - name: hours-80
    set:
      economy.supply.grant: 80 cr
  - name: fitted
    set:
      economy.groups[0].buys.hours: &hours {law: quantiles, shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1],
          values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]}
      economy.groups[0].buys.machines: &machines {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]}
      economy.groups[1].buys.hours: *hours
      economy.groups[1].buys.machines: *machines
  - name: exchange
    set:
      economy.exchange: {price: 0.06, lot: 8 cr, keeps: 320 cr}
  - name: price-cut
    set:
      economy.cloud.response: price-cut
  - name: capital
    set:
      economy.home_capital: 1
