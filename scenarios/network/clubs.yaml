# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: clubs
title: Does an ordinary club get paid and keep its money?
description: |
  Each replication draws a club of 3 to 7 honest members: servers, office computers and evening laptops in several time zones.
  They rent VMs from each other, take holidays, leave, lose power and lose disks. After three days of ordinary hours their
  ledgers are compared with the plain sums of what was signed, and each member pays all its money to another.
replications: 20
network: {preset: omerta, nodes: 7}
workload:
  type: club
