# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Blocking in two-phase commit when coordinators crash
description: >-
  Prepared participants wait for the coordinator's decision and poll for it. A fifth of the nodes are down for 20
  seconds. Participants that depend on them block for that time, and longer if they poll less often.
replications: 10
duration: 10 min
network: {preset: omerta, nodes: 50}
workload:
  type: protocol
  file: commit.omt
  roles: {Participant: 4}
  calls: [Coordinator.begin(Participant)]
  sessions: 200
  interval: 500 ms
  count:
    committed: Participant.COMMITTED
    aborted: Participant.ABORTED
    blocked: Participant.PREPARED
    questions: QUESTION
faults:
  - {type: crash, at: 30 s, duration: 20 s, nodes: {fraction: 0.2}}
sweep:
  axes:
    - {key: workload.parameters.PATIENCE, values: [500 ms, 4 s, 30 s]}
  metrics: [protocol.blocked_stay_max, protocol.questions]
report:
  lead: [protocol.blocked_stay_max, protocol.blocked_stay, protocol.questions]
