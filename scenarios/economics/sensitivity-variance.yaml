# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: sensitivity-variance
title: Sobol analysis of attacks on the connected economy
description: |
  The influential parameters from sensitivity-screening.yaml vary together. Sobol indices give each one's share of the
  variance, alone and with interactions. With three replications, sampling noise is below 5 % of the variance.
replications: 3
economy:
  type: society
  script: every-attack
  days: 720
  policy: none
  rules: connected
  money: {mint_factor: 0.01, opening_stock: 1000}
  against: honest-use
sweep:
  method: sobol
  rows: 256
  metrics: [attack.return, earned.mean.provider]
  factors:
    - {key: economy.levers.payment_k, from: 0.01, to: 1, spacing: logarithmic}
    - {key: economy.levers.transfer_k, from: 0.001, to: 0.1, spacing: logarithmic}
    - {key: economy.trust.age_maturity_days, from: 30, to: 180}
    - {key: economy.trust.base_credit, from: 0.05, to: 0.2}
    - {key: economy.trust.pass_quality, from: 0.5, to: 0.85}
    - {key: economy.trust.failure_penalty, from: 0.1, to: 1}
    - {key: economy.money.mint_factor, from: 0.003, to: 0.03, spacing: logarithmic}
    - {key: economy.money.opening_stock, from: 100, to: 2000}
    - {key: economy.money.trust_price, from: 0, to: 30}
