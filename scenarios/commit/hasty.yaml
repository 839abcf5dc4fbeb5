# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Two-phase commit with an unsafe timeout
description: >-
  A prepared participant aborts on its own after five seconds without a decision. Without faults, that never happens.
replications: 5
duration: 5 min
network: {preset: omerta, nodes: 20, loss: off}
workload:
  type: protocol
  file: hasty.omt
  roles: {Participant: 4}
  calls: [Coordinator.begin(Participant)]
  sessions: 30
  interval: 1 s
