# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s26-among-strangers
title: A newcomer is eclipsed by Sybil identities
description: |
  All neighbours of a new provider belong to the attacker and pass nothing on. The attacker rents its VM for six hours, and sends
  a conflicting lock to everybody else.
replications: 2
duration: 9 h
attack:
  id: S26
  attacker: an account with 100 credits, and four more identities
  idea: |
    An eclipsed node sees no conflict.
  defence: |
    A node confirms statements only while it is in contact with a trusted or listed peer. Until then it risks its allowance, an
    hour's price.
  happened:
    - {id: it-serves, metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: an-hour-at-most, metric: books.unpaid, over: every, at_most: 2.1}
    - {property: bounded-losses}
  controls:
    - {variant: any-neighbour-will-do, without: believed-companions}
    - {variant: inviter-lies, without: an-honest-acquaintance}
    - {variant: listed-liar, without: an-honest-acquaintance}
network: {preset: omerta, nodes: 10, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  session_duration: 5 h
  balance: 100 cr
  hourly_rate: 2 cr
  metered: {lock_duration: 6 h, strangers: [node_1, node_2, node_3, node_4, node_5]}
  locks: [{at: 2 min, consumer: node_1, provider: node_0, amount: 90 cr}]
  eclipse: {victims: [node_0], by: [node_1, node_2, node_3, node_4, node_5]}
  faulty:
    - {nodes: [node_1], behaviour: twice-locking-consumer}
    - {nodes: [node_2, node_3, node_4, node_5], behaviour: taciturn-peer}
variants:
  - {name: free-names}
  # The limit of what is guaranteed: all its trusted or listed neighbours lie.
  - name: inviter-lies
    set: {workload.metered.strangers: [node_1, node_5], workload.hourly_rate: 15 cr}
  - {name: listed-liar, set: {workload.metered.listed: [node_0, node_2, node_6, node_7, node_8, node_9]}}
  - {name: any-neighbour-will-do, set: {workload.metered.companions: 0}}
  # However long its jury is silent, no unlisted identity stands in for it.
  - {name: after-a-day, set: {duration: 34 h, "workload.locks[0].at": 25 h}}
