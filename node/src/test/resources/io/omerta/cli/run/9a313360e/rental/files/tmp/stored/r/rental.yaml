schema_version: 3
name: rental
title: One rental among ten nodes
replications: 2
duration: 30 min
network: {preset: omerta, nodes: 10, loss: off, overlay: {type: complete}}
workload: {type: sessions, sessions: 1}
