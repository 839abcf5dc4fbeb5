# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: volunteer-costs
title: Gain from volunteers by their capital cost
description: |
  The market of market.yaml, with and without volunteers. The gain from volunteers assumes that they already own their
  computers and pay only for energy and effort. Here they are charged none, some or all of a data centre's capital cost.
  The table of differences shows the remaining gain.
replications: 10
economy:
  type: compute-market
  machines: omerta
  datacentres: 4
  homes: 200
  consumers: 300
  days: 112
variants:
  - {name: datacentres-only, set: {economy.homes: 0}}
  - {name: capital-0, set: {economy.home_capital: 0}}
  - {name: capital-25, set: {economy.home_capital: 0.25}}
  - {name: capital-50, set: {economy.home_capital: 0.5}}
  - {name: capital-75, set: {economy.home_capital: 0.75}}
  - {name: capital-100, set: {economy.home_capital: 1}}
compare: {to: datacentres-only, metrics: [surplus.total, surplus.consumer, surplus.datacentre, surplus.home]}
