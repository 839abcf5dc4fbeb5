schema_version: 3
title: Raft leader election as a protocol file
replications: 10
duration: 10 s
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: protocol
  file: raft.omt
  roles: {Server: all}
  calls: [Server.join(Server)]
  on_restart: [Server.restart()]
  count: {leaders: Server.LEADER, term: Server.term}
