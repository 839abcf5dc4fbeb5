# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: Hops of a lookup in Kademlia
description: |
  A thousand nodes look each other up, asking one node at a time. Hops are compared with those on the random graph that
  Cai and Devroye analyse ("A probabilistic analysis of Kademlia networks", 2013), for buckets of one node and of six.
  The last variant is Kademlia as it is deployed: buckets of twenty, three nodes asked at a time. The timeout is longer
  than any round trip, so only silent nodes time out.
replications: 20
network:
  contention: none  # as in the published model
  preset: omerta
  nodes: 1000
  loss: off
workload: {type: kademlia, lookups: 500, timeout: 10 s}
variants:
  - name: bucket-1
    set: {workload.bucket: 1, workload.parallel: 1}
  - name: bucket-6
    set: {workload.bucket: 6, workload.parallel: 1}
  - name: deployed
  - name: a-third-is-silent
    set: {workload.silent: 0.33}
expect:
  - {variant: bucket-1, metric: kademlia.hops, equals: kademlia.hops_theory, tolerance: {absolute: 0.1}}
  - {variant: bucket-6, metric: kademlia.hops, equals: kademlia.hops_theory, tolerance: {absolute: 0.05}}
  - {variant: deployed, metric: kademlia.found, over: every, at_least: 1}
