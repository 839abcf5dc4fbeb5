# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: m03-verification-starvation
title: The witnesses and the steward fall silent
description: |
  Nothing becomes firm after the first day, and nobody can replace the witnesses. Nobody joins, since nobody could admit it.
  Each member wants about twice the 504 hours that the other seven trust it for, so old risks must be released.
replications: 3
economy:
  type: nodes
  days: 180
  supply: {type: grant}
  shocks: [{at: 1 d, stewards_silent: 1, witnesses_silent: 6}]
  groups:
    - name: members
      count: 8
      buys: {per_day: 0.5, hours: 12}
      sells: {price: 1 cr, machines: 4}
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
    - {id: demand-exceeds-trust, metric: trade.wanted, over: every, at_least: 600}
  resisted:
    - {id: most-jobs-are-served, metric: trade.served, over: every, at_least: 98}
  controls:
    - {variant: without-member-trust, without: member-trust}
