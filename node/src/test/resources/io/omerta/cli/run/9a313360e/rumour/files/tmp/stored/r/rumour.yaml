schema_version: 3
name: rumour
title: Gossip among twelve nodes
replications: 4
duration: 1 min
network: {preset: omerta, nodes: 12}
workload: {type: gossip}
