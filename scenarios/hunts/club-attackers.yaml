# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: club-attackers
title: Drawn clubs with a member that cheats
description: |
  The clubs of network/clubs-v3.yaml, in which one member locks its money twice. Any member may be the attacker, also a witness or the
  steward. "omerta hunt" draws further attackers and faults.
replications: 20
network: {preset: omerta, nodes: 7}
workload:
  type: club
  owners_intervene: true
  handover: 0.1
  expulsion: 0.03
  ledger: {newcomer_grant: 0.8}
  hardships: {steward_departure: 0.1, rollback: 0.25, wrong_clock: 0.1}
  faulty:
    - {nodes: {count: 1}, behaviour: twice-locking-consumer}
adversary:
  controls: [node_0, node_1, node_2, node_3]
