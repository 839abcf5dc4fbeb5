# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: e02-sybil-explosion
title: A flood of identities, of which some are admitted
description: |
  One attacker creates ten identities for each member and deceives stewards into admitting up to one for ten members. A
  small copy of economics/nodes/sybil-explosion.yaml; its attacker was not searched for.
replications: 5
economy:
  type: nodes
  days: 360
  groups:
    - name: members
      count: 70
      grows_to: 70
      leaves_per_year: 0.3
      balance: 160 cr
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr, enough: 320 cr}
    - name: sybils
      count: 1
      admitted: 0
      decides: {type: sybil, from: 60 d, names: 700, admitted: 7, hours: 8}
variants:
  - {name: defended}
  - {name: control, set: {economy.supply: {type: per-name}}}
attack:
  id: E2
  attacker: one attacker with 700 identities
  idea: Each new identity should be given money.
  defence: Only admitted identities get portions, and no more than any member.
  happened:
    - {id: identities-exist, metric: attack.identities, over: every, at_least: 700}
  resisted:
    - {id: nothing-without-admission, metric: attack.issued_unadmitted, over: every, at_most: 0}
    - {id: one-portion-a-day, metric: attack.issued_daily_max, over: every, at_most: 20}
  controls:
    - {variant: control, without: admission}
