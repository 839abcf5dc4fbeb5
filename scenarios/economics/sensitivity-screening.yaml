# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: sensitivity-screening
title: Morris screening of the connected economy's parameters
description: |
  Every parameter of the connected economy varies around its documented value, with attackers of every kind. Morris
  screening finds the influential ones, which sensitivity-variance.yaml analyses.
replications: 2
economy:
  type: society
  script: every-attack
  days: 720
  policy: none
  rules: connected
  money: {mint_factor: 0.01, opening_stock: 1000}
  against: honest-use
sweep:
  method: morris
  trajectories: 10
  metrics: [attack.return, attack.harm, earned.mean.provider]
  factors:
    - {key: economy.levers.payment_k, from: 0.01, to: 1, spacing: logarithmic}
    - {key: economy.levers.transfer_k, from: 0.001, to: 0.1, spacing: logarithmic}
    - {key: economy.levers.isolation_threshold, from: 0.7, to: 0.9}
    - {key: economy.levers.transaction_tau_days, from: 90, to: 730}
    - {key: economy.trust.age_maturity_days, from: 30, to: 180}
    - {key: economy.trust.base_credit, from: 0.05, to: 0.2}
    - {key: economy.trust.pass_quality, from: 0.5, to: 0.85}
    - {key: economy.trust.failure_penalty, from: 0.1, to: 1}
    - {key: economy.trust.assertion_tau_days, from: 30, to: 180}
    - {key: economy.trust.assertion_residual, from: 0, to: 0.3}
    - {key: economy.trust.unsupported_factor, from: 0, to: 1}
    - {key: economy.trust.credibility_reference, from: 30, to: 300}
    - {key: economy.trust.wrong_assertion_penalty, from: 0, to: 1}
    - {key: economy.accusations.window_days, from: 30, to: 180}
    - {key: economy.accusations.full_weight_purchases, from: 1, to: 6}
    - {key: economy.accusations.verification_rate, from: 0.02, to: 0.3}
    - {key: economy.money.mint_factor, from: 0.003, to: 0.03, spacing: logarithmic}
    - {key: economy.money.opening_stock, from: 100, to: 2000}
    - {key: economy.money.stock_days, from: 1, to: 5}
    - {key: economy.money.amount_k, from: 0, to: 0.4}
    - {key: economy.money.least_left, from: 0, to: 0.3}
    - {key: economy.money.runway_days, from: 30, to: 180}
    - {key: economy.money.hoarding_weight, from: 0, to: 2}
    - {key: economy.money.exempt_earnings, from: 0, to: 500}
    - {key: economy.money.trust_price, from: 0, to: 30}
