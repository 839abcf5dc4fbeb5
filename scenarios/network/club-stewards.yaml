# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: club-stewards
title: Does a club survive expulsions and a change of steward?
description: |
  The clubs of clubs-v3.yaml, whose stewards often expel members and hand the member list over. Laptops sleep through that, backups
  predate it, and some stewards leave. Half of the expelled members ignore the list and keep trading with whoever lets them.
replications: 4
network: {preset: omerta, nodes: 7}
workload:
  type: club
  fewest_members: 4
  expulsion: 0.35
  handover: 0.3
  owners_intervene: true  # a steward may leave before it has admitted everybody
