# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: clubs-v3
title: Do a club's ledgers converge, whatever happens to its members?
description: |
  Each replication draws a club of 3 to 7 honest members on protocol v3: servers, office computers and evening laptops in several
  time zones. They rent VMs from each other, leave, lose disks, put old backups back and run with wrong clocks. Stewards and
  witnesses do so too, and some clubs are split for weeks. In the end every balance must be the plain sum of what was signed,
  and each member pays all its money to another.
replications: 20
network: {preset: omerta, nodes: 7}
workload:
  type: club
  owners_intervene: true  # two clubs in three replace witnesses and stewards that are gone
  handover: 0.1
  expulsion: 0.03
  ledger: {newcomer_grant: 0.8}
  hardships:
    separation: 0.1  # for 15 to 60 days; try 1
    steward_departure: 0.1
    rollback: 0.25
    wrong_clock: 0.1
