# yaml-language-server: $schema=../../scenario.schema.json
schema_version: 2
name: sensitivity
title: Which assumptions the baseline depends on
description: |
  The baseline without shocks, with one assumption changed in each variant. The sources of the measured inputs are credited
  in docs/paper-v2.md.
replications: 3
economy:
  type: nodes
  days: 1825
  supply: {type: treasury}
  groups:
    - name: members
      count: 9
      balance: 160 cr
      grows_to: 900
      leaves_per_year: 0.3
      buys:
        per_day: {law: choice, values: [0.05, 0.1, 0.15]}
        hours: 4
        machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 4, 4, 4, 4, 4, 16]}
      sells: {price: 2 cr, enough: 320 cr}
    - {name: hoarders, count: 1, grows_to: 100, leaves_per_year: 0.3, sells: {price: 2 cr}, decides: {type: hoarder}}
  cloud: {price: 0.10}
variants:
  - name: base
  - name: low-target
    set:
      economy.supply.target: 25 cr
  - name: high-target
    set:
      economy.supply.target: 400 cr
  - name: few-admitted
    set:
      economy.groups[0].admitted: 0.2
      economy.groups[1].admitted: 0.2
  - name: small-reserve
    set:
      economy.supply.reserve: 100000 cr
  - name: fast-leaving
    set:
      economy.groups[0].leaves_per_year: 1
  - name: soon-enough
    set:
      economy.groups[0].sells.enough: 160 cr
  - name: few-neighbours
    set:
      economy.neighbours: 8
  - name: measured-jobs
    set:
      economy.groups[0].buys.hours:
        law: quantiles
        shares: [0, 0.1, 0.39, 0.5, 0.9, 0.965, 0.99, 1]
        values: [0.00028, 0.01694, 0.16667, 0.32944, 3.5719, 24, 79.8, 570]
      economy.groups[0].buys.machines: {law: choice, values: [1, 1, 1, 1, 1, 1, 1, 4, 4, 4]}
  - name: measured-outages
    set:
      economy.groups[0].sells.available: &zones {law: choice, values: [0.17, 0.26, 0.35, 0.44, 0.535, 0.63, 0.72, 0.81, 0.9]}
      economy.groups[1].sells.available: *zones
      economy.shared_outages: 0.65
  - name: by-balance
    set:
      economy.groups[0].decides: {type: by-balance}
      economy.groups[1].decides: {type: by-balance}
      economy.groups[0].sells.spread: 0.38
      economy.groups[1].sells.spread: 0.38
  - name: by-load
    set:
      economy.groups[0].decides: {type: by-load}
      economy.groups[1].decides: {type: by-load}
      economy.groups[0].sells.spread: 0.38
      economy.groups[1].sells.spread: 0.38
  - name: fixed-moving
    set:
      economy.supply: {type: fixed}
      economy.groups[0].decides: {type: by-balance}
      economy.groups[1].decides: {type: by-balance}
  - name: fixed-fast
    set:
      economy.supply: {type: fixed}
      economy.groups[0].decides: {type: by-balance, changes: 1, step: 0.03}
      economy.groups[1].decides: {type: by-balance, changes: 1, step: 0.03}
      economy.stamp: 0 cr
