# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l19-framed-meters
title: A consumer tries to get its honest meters convicted
description: |
  A meter is convicted by a total that is over two minutes ahead of the VM's running time. The consumer tells its meters to pay an hour ahead.
replications: 2
duration: 15 min
attack:
  id: L19
  attacker: a consumer with a changed program
  idea: The consumer writes the instructions that its meters sign by.
  defence: A meter signs only what the provider's signed running time bears out, whatever its instructions say.
  happened:
    - {id: a-vm-runs, metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {property: declared-invariants}
  controls:
    - {variant: any-advance, without: meter-advance-limit}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  session_duration: 10 min
  hourly_rate: 2 cr
  metered:
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 1 min, limit: 10 cr}
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}]
  faulty:
    - nodes: [node_0]
      changes:
        - {transaction: "01@2", replace: "served count, ahead ahead,", with: "served count, ahead HOUR,"}
        - {transaction: "01@2", replace: "MIN(until, END(lock)), count, ahead", with: "MIN(until, END(lock)), count, HOUR"}
variants:
  - {name: all-rules}
  - name: any-advance
    set:
      workload.changes: [{transaction: "01@2", replace: "MIN(away.ahead, AHEAD_MAX)", with: "away.ahead"}]
