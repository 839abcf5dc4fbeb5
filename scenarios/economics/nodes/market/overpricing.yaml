# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: market-overpricing
title: The only admitted provider overcharges
description: |
  Members have their money but are not on the member list, so they ask the one admitted provider first. Nobody joins or
  leaves. In the variant "admitted" all members are on the list.
replications: 10
economy:
  type: nodes
  days: 1825
  supply: {type: grant}
  groups:
    - name: members
      count: 200
      admitted: 0
      balance: 320 cr
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 1 cr}
      decides: {type: node}
    - name: provider
      count: 1
      sells: {price: 1 cr, machines: 4}
      decides: {type: overpricer, from: 730 d, price: 10 cr, spends: true, hours: 4, rents: 4}
variants:
  - name: rules
  - name: admitted
    set:
      economy.groups[0].admitted: 1
expect:
  - {id: one-grant-at-most, variant: rules, metric: attack.issued_max, over: every, at_most: 320}
  - {id: a-minute-at-most, variant: rules, metric: trade.lost_pay_max, over: every, at_most: 60}
