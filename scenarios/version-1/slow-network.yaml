# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: slow-network
title: Locks over satellite, DSL and mobile links
description: |
  Half of the nodes use geostationary satellites, and the rest DSL or mobile links. Messages queue for links, and up to
  2 % are lost. Nothing is retransmitted while a cabal votes, so a lost message from the consumer or provider can fail a
  lock. A failed lock costs nothing: it is released or expires.
replications: 10
network:
  preset: omerta
  nodes: 40
  contention: queues
  connections: {satellite_geo: 0.5, dsl: 0.3, 4g_lte: 0.2}
workload:
  type: sessions
  until: lock
  sessions: 40
  interval: "30 s"
expect:
  - {id: most-are-locked, metric: sessions.locked, at_least: 30}
  - {id: all-are-released, metric: sessions.released, over: any, at_least: 30}
  - {id: timeouts-fire, metric: sessions.timeouts, over: every, at_least: 1}
