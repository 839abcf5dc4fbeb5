schema_version: 3
title: Gossip during a rolling restart
plugins: [RestartFaults.java]
replications: 3
network: {preset: omerta, nodes: 10, loss: off}
workload: {type: gossip, fanout: 9, messages: 100, interval: 1 s}
faults:
  - {type: rolling-restart, at: 0 s, nodes: all, downtime: 10 s}
