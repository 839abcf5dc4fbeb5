# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m03-verification-starvation
title: The witnesses and the steward fall silent
description: |
  Nothing becomes firm after the first day, and nobody can replace the witnesses. Nobody joins, since nobody could admit it.
replications: 3
economy:
  type: nodes
  days: 120
  supply: {type: grant}
  neighbours: 16
  details: [lasting-links, attackers-everywhere]
  shocks: [{at: 1 d, stewards_silent: 1, witnesses_silent: 6}]
  groups:
    - name: members
      count: 50
      buys: {per_day: 0.1, hours: 12}
      sells: {price: 1 cr}
      decides: {type: node}
variants:
  - {name: defended}
  - {name: without-member-trust, set: {economy.member_trust: 0 h}}
attack:
  id: M3
  attacker: the steward and all other witnesses
  idea: Without testimony no lock becomes firm, so providers should stop serving.
  defence: A provider trusts each listed member for 72 hours, and releases a risk that has counted for 14 days.
  happened:
    - {id: nothing-becomes-firm, metric: ledger.undecided, over: every, at_least: 95}
  resisted:
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 95}
  controls:
    - {variant: without-member-trust, without: member-trust}
