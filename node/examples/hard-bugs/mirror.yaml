schema_version: 3
title: A primary, a backup and their controller
replications: 10
plugins: [models]
network: {preset: omerta, nodes: 6, regions: {europe: 1}, connections: {datacenter: 1}, loss: off}
workload:
  type: mirror
  clients: {type: register, count: 3, until: 3 s}
variants:
  - {name: correct}
  - {name: promotes-stale-backup, set: {workload.bug: promotes-stale-backup}}
  - {name: alone-while-joining, set: {workload.bug: alone-while-joining}}
  - {name: truncates-to-watermark, set: {workload.bug: truncates-to-watermark}}
  - {name: versions-by-clock, set: {workload.bug: versions-by-clock}}
