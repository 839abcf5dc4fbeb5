schema_version: 3
title: A key-value store on a Raft log
replications: 10
plugins: [models]
network: {preset: omerta, nodes: 6, regions: {europe: 1}, connections: {datacenter: 1}, loss: off}
workload:
  type: raft-log
  clients: {type: key-value, count: 3, until: 3 s}
variants:
  - {name: correct}
  - {name: commits-before-check, set: {workload.bug: commits-before-check}}
  - {name: truncates-on-late-append, set: {workload.bug: truncates-on-late-append}}
  - {name: replays-replaced-entries, set: {workload.bug: replays-replaced-entries}}
