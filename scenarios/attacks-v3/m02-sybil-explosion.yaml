# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m02-sybil-explosion
title: A flood of identities, of which some are admitted
description: |
  One attacker creates four identities for each member, and deceives the steward into admitting one for ten members.
replications: 3
economy:
  type: nodes
  days: 60
  supply: {type: grant}
  neighbours: 16
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 50
      grows_to: 50
      leaves_per_year: 0.3
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - name: sybils
      count: 1
      admitted: 0
      decides: {type: sybil, from: 30 d, names: 200, admitted: 5, hours: 21}
variants:
  - {name: defended}
  - name: grant-for-each-name
    set: {economy.supply: {type: per-name, grant: 320 cr}, "economy.groups[0].balance": 320 cr}
attack:
  id: M2
  attacker: one attacker with 200 identities
  idea: Each new identity should be given money, which buys up the members' VMs.
  defence: Only an admission creates money, and only one grant.
  happened:
    - {id: identities-exist, metric: attack.identities, over: every, at_least: 200}
  resisted:
    - {id: nothing-without-admission, metric: attack.issued_unadmitted, over: every, at_most: 0}
    - {id: one-grant-each, metric: attack.issued_max, over: every, at_most: 320}
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 98}
  controls:
    - {variant: grant-for-each-name, without: admission}
