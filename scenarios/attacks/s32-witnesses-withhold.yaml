# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s32-witnesses-withhold
title: Witnesses withhold their signatures
description: |
  A consumer's first lock appoints five witnesses, which then sign nothing. Its second rental fails. Its third, a day later, must succeed.
replications: 2
duration: 25 h
attack:
  id: S32
  attacker: the witnesses of a consumer
  idea: An account's next lock needs four of its five witnesses.
  defence: Their term ends after a day, and the account then signs alone.
  happened:
    - {id: three-are-tried, metric: sessions.begun, over: every, at_least: 3}
    - {id: one-is-blocked, metric: sessions.served, over: every, at_most: 2}
  resisted:
    - {id: served-after-a-day, metric: sessions.served, over: every, at_least: 2}
  controls:
    - {variant: term-of-a-month, without: witness-term}
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: sessions
  session_duration: 5 min
  hourly_rate: 2 cr
  metered: {with_witnesses: [node_0]}
  locks:
    - {at: 2 min, consumer: node_0, provider: node_1, amount: 2 cr}
    - {at: 15 min, consumer: node_0, provider: node_1, amount: 2 cr}
    - {at: 1470 min, consumer: node_0, provider: node_1, amount: 2 cr}
  faulty: [{nodes: [node_2, node_3, node_4, node_5], behaviour: silent-witness}]
variants:
  - {name: all-rules}
  - {name: term-of-a-month, set: {workload.parameters: {ALONE_AFTER: 30 d}}}
