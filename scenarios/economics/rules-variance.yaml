# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: rules-variance
title: Which rules decide how many jobs survive failing providers
description: |
  Ten providers undercut 20 members and break off every rental. Three rules and one of the consumers' defences vary together.
  Sobol indices give each one's share of the variance of the jobs served, alone and with interactions.
replications: 3
economy:
  type: nodes
  days: 180
  details: [attackers-everywhere]
  groups:
    - {name: members, count: 20, buys: {per_day: 0.2, hours: 4}, sells: {price: 1 cr}}
    - name: attackers
      count: 10
      sells: {price: 1 cr, machines: 4}
      decides: {type: undercutter, from: 30 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99, ahead: 60 s}
sweep:
  method: sobol
  rows: 64
  metrics: [trade.served]
  factors:
    - {key: rules.complaint_life, from: 7 d, to: 365 d, scale: log, whole: true}
    - {key: rules.risk_refund, from: 0.01, to: 0.5}
    - {key: rules.price_fall, from: 0.01, to: 0.1}
    - {key: "economy.groups[0].decides.risk_budget", values: [false, true]}
