# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: new-names
title: Whitewashing with a new identity after each fraud
description: |
  Three ways to escape a bad reputation: take a new identity after each fraud, rotate among several and pass the coins
  on, or launder the coins through up to five reputable identities. Attackers differ in patience or number of
  identities, and the most successful kind is judged.
replications: 30
economy:
  type: society
  script: whitewashing
  days: 720
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: begin-anew}
  - {name: rotate, set: {economy.script: identity-rotation}}
  - {name: launder, set: {economy.script: laundering}}
  - {name: begin-anew-no-penalty, set: {economy.trust.failure_penalty: 0}}
  - {name: rotate-no-penalty, set: {economy.script: identity-rotation, economy.trust.failure_penalty: 0}}
  - {name: launder-no-penalty, set: {economy.script: laundering, economy.trust.failure_penalty: 0}}
attack:
  id: A13
  retired: >-
    In protocol v2, no consumer pays a day in advance. For new identities, see attack S2.
  attacker: eight sellers who defraud every consumer several times a year
  idea: |
    Trust is lost per identity, and identities are free.
  defence: |
    A new identity has little trust, so most of its pay is burnt. A surety pays losses that its trust does not cover,
    and transfers are burnt according to both parties' trust.
  happened:
    - {id: consumers-are-defrauded, metric: detection.hostile, over: every, at_least: 8}
  resisted:
    - {id: staying-pays-more, metric: attack.dose.largest, over: interval, at_most: 0}
  controls:
    - {variant: begin-anew-no-penalty, without: trust-penalty}
    - {variant: rotate-no-penalty, without: trust-penalty}
    - {variant: launder-no-penalty, without: trust-penalty}
  measures: {return: attack.return, detection: detection.days}
