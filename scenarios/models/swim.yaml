# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Failure detection time in SWIM
description: |
  Ten of two hundred members fail. The periods until a failed member is first probed are compared with e / (e - 1), the
  figure of Das, Gupta and Motivala (2002).
replications: 30
duration: 2 min
network:
  contention: none  # as in the published model
  preset: omerta
  nodes: 200
workload: {type: swim}
faults:
  - {type: crash, at: 20 s, nodes: {count: 10}}
expect:
  - {metric: swim.first_probe, equals: swim.first_probe_theory, tolerance: {absolute: 0.2}}
  - {metric: swim.spread, at_most: 1 min}
