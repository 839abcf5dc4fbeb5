# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: slow-network
title: Sessions over satellite, DSL and mobile links
description: |
  Half of the nodes use geostationary satellites, and the rest DSL or mobile links. Messages queue for links, and up to
  2 % are lost. Unanswered messages are retransmitted, and a lost receipt is replaced by the next.
replications: 5
duration: 30 min
network:
  preset: omerta
  nodes: 16
  contention: queues
  connections: {satellite_geo: 0.5, dsl: 0.3, 4g_lte: 0.2}
  overlay: {type: random-regular, degree: 5}
workload:
  type: sessions
  sessions: 20
  interval: 30 s
  session_duration: 10 min
  amount: 5 cr
expect:
  - {id: most-are-served, metric: sessions.served, at_least: 19}
  - {id: no-pause, metric: metering.pauses, at_most: 0.5}
  - {id: messages-are-lost, metric: network.drop_rate, over: every, at_least: 0.001}
  - {id: every-payment-counts, metric: books.confirmed, over: every, at_least: 100}
