# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: double-spend-race
title: Two conflicting payments race to two victims
description: |
  Both payments are sent at the same moment, each to its victim, over a network with regions, delay, jitter and loss. A
  victim that only waits is safe after a few delays between regions if conflicting payments are forwarded, and never if
  nodes forward only the first; asking peers helps in both, until the attacker controls the victims' links.
replications: 30
economy:
  type: double-spend-race
variants:
  - {name: both-relayed, set: {economy.relay: both}}
  - {name: first-seen, set: {economy.relay: first-seen}}
  - {name: half-eclipsed, set: {economy.relay: both, economy.eclipsed: 0.5}}
expect:
  - {id: no-wait, variant: both-relayed, metric: accepted.waiting.1, at_least: 99}
  - {id: long-wait, variant: both-relayed, metric: accepted.waiting.1000, at_most: 5}
  - {id: first-seen-never-safe, variant: first-seen, metric: accepted.waiting.1000, at_least: 20}
  - {id: asking-helps, variant: first-seen, metric: accepted.asking.1000, at_most: 6}
  - {id: eclipse-hurts, variant: half-eclipsed, metric: accepted.asking.1000, at_least: 8}
