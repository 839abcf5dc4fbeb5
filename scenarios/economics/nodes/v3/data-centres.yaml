# yaml-language-server: $schema=../../../scenario.schema.json
schema_version: 3
name: v3-data-centres
title: What data centres earn as providers
description: |
  Two data centres with four VMs each sell to 40 consumers, who buy credits on an exchange once their grants are spent.
  An hour costs $0.10 in the cloud and $0.08 here. Running and capital costs are those of the cloud. All these values are assumptions.
seed: 7301
replications: 5
economy:
  type: nodes
  days: 1825
  exchange: {price: 0.08, lot: 32 cr, keeps: 320 cr}
  groups:
    - {name: consumers, count: 40, grows_to: 40, leaves_per_year: 0.3, buys: {per_day: 0.25, hours: 12}}
    - name: centres
      count: 2
      sells: {price: 1 cr, machines: 4, data_centre: {running: 0.025, capital: 0.0375}}
      decides: {type: node, pricing: fixed}
variants:
  - name: built
  - name: spare
    set: {"economy.groups[1].sells.data_centre.capital": 0}
  - name: small
    set: {"economy.groups[1].sells.machines": 2}
  - name: small-grant
    set: {"economy.groups[1].sells.machines": 2, economy.supply: {type: grant, grant: 32 cr}}
  - name: dearer
    set: {"economy.groups[1].sells.machines": 2, economy.supply: {type: grant, grant: 32 cr}, economy.exchange.price: 0.095}
  - name: by-balance
    set: {"economy.groups[1].decides.pricing": by-balance}
  - name: homes
    set: {"economy.groups[0].sells": {price: 1 cr}}
