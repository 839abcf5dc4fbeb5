# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: double-lock
title: One consumer locks the same funds twice at once
description: |
  A consumer with 100 credits forks its chain and asks two providers at once for locks of 80, one on each fork. If both
  cabals are drawn from seven witnesses, they share at least three, which reserve the funds only once, so no second lock
  succeeds. If each provider knows its own sixteen witnesses, the cabals share at most one and both locks succeed. Only
  the two forks then prove the fraud.
replications: 20
network:
  preset: omerta
  nodes: 60
  loss: off
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles: {consumers: [node_0], providers: [node_1, node_2], witnesses: {count: 30}}
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 0 s, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty:
    - {nodes: [node_0], behaviour: forking-consumer}
variants:
  - name: witnesses-in-common
    set:
      workload.roles.witnesses: [node_10, node_11, node_12, node_13, node_14, node_15, node_16]
      workload.parameters: {CANDIDATE_FLOOR: 7}
  - name: witnesses-apart
expect:
  - {id: never-twice, variant: witnesses-in-common, metric: sessions.served, over: every, at_most: 1}
  - {id: sometimes-twice, variant: witnesses-apart, metric: sessions.served, over: any, at_least: 2}
