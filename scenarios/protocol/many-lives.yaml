# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: many-lives
title: Ten thousand sessions from lock to settlement
description: |
  A thousand nodes, each of which may be consumer, provider and witness, begin five sessions a second, and every session is
  locked, used, attested and paid: some five hundred messages each. It uses protocol v1, in which a node does nothing but its
  sessions, so it measures the session engine alone.
network:
  preset: omerta
  nodes: 1000
workload:
  type: sessions
  sessions: 10000
  interval: 200 ms
  roles: {shuffled_up_to: 1000}
  trace: values
expect:
  - {id: most-are-settled, metric: sessions.settled, at_least: 9500}
