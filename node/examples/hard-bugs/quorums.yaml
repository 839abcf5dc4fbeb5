schema_version: 3
title: A register on majorities
replications: 10
plugins: [models]
network: {preset: omerta, nodes: 6, regions: {europe: 1}, connections: {datacenter: 1}, loss: off}
workload:
  type: quorums
  clients: {type: register, count: 3, until: 3 s}
variants:
  - {name: correct}
  - {name: reuses-stamps, set: {workload.bug: reuses-stamps}}
  - {name: acks-from-memory, set: {workload.bug: acks-from-memory}}
  - {name: copies-older-peer, set: {workload.bug: copies-older-peer}}
