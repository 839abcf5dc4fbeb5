# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: compute-market
title: Order books for five hardware classes, with volunteers and data centre responses
description: |
  Data centres and volunteers offer vCPU and GPU hours, in one order book per class. Consumers buy single hours, or
  reserve four weeks at a discount and pay whether or not they use them. Task values come from the prototype's paper.
  Data centres pay for capital and idle hours, leave when they lose money and enter when others are profitable. They may
  respond to volunteers with lower prices or a deeper discount on reservations. Volunteers pay for energy and effort but
  no capital; volunteer-costs.yaml tests that assumption. Every hour the accounts must balance to the micro-credit.
replications: 30
economy:
  type: compute-market
  machines: omerta
  hosts: volunteers
  tasks: paper
  datacentres: 4
  homes: 200
  consumers: 300
  checkpoint_hours: 2
  reserved: {weeks: 4, discount: 0.3, deeper_discount: 0.6}
  response: none
  days: 112
variants:
  - {name: volunteers, set: {economy.homes: 200}}
  - {name: datacentres-only, set: {economy.homes: 0}}
  - {name: price-cut, set: {economy.response: price-cut}}
  - {name: reserved-discount, set: {economy.response: reserved-discount}}
compare: {to: volunteers, metrics: [surplus.total, surplus.consumer, surplus.datacentre, surplus.home]}
report: {lead: [surplus.total]}
