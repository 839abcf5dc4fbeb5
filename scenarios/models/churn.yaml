# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Kademlia lookups under churn
description: |
  Nodes of a Kademlia network are online for an hour on average and offline for twenty minutes, with the heavy tail that
  Stutzbach and Rejaie measured ("Understanding churn in peer-to-peer networks", 2006). Buckets are not repaired, so
  lookups must route around offline nodes.
replications: 10
network:
  preset: omerta
  nodes: 1000
workload: {type: kademlia, lookups: 500, interval: 10 s}
faults:
  - {type: churn, at: 0 s, nodes: all, session: 1 h, absence: 20 min, shape: 0.5, start: stationary}
expect:
  - {metric: kademlia.found, at_least: 0.5}
