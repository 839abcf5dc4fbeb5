# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g13-wasted-work
title: A stranger makes a node work for nothing
description: |
  A stranger has its lock closed during the two minutes for which the provider watches it, and sends no stop.
replications: 1
duration: 6 min
attack:
  id: G13
  attacker: an unlisted peer with a changed program, or with many identities
  idea: A paused VM takes a provider's memory for ten minutes. A full node drops an old query for each new one.
  defence: A provider judges a lock again after it has waited. A peer may begin 30 queries a minute.
  happened:
    - {metric: sessions.paid, over: every, at_least: 1}
  resisted:
    - {id: no-vm-is-kept, metric: sessions.steps, over: every, at_most: 12}
  controls:
    - {variant: judged-once, without: second-look}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 1 min
  metered: {strangers: [node_2]}
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 1 cr}]
  faulty:
    - nodes: [node_2]
      changes:
        - {transaction: "01@2", replace: START_SOON = 600 seconds, with: START_SOON = 30 seconds}
        - {transaction: "01@2", replace: "SEND(provider, STOP) BROADCAST(meters, STOP)", with: ""}
variants:
  - {name: closed-while-watched}
  - name: queries    # 18 peers fill the node's 256 sessions, and each may add 31 queries in all
    set:
      network.nodes: 20
      duration: 14 s
      workload: {type: sessions, sessions: 0, roles: {providers: [node_1], providers_known: 1}}
      attack.happened: [{metric: sessions.displaced, over: every, at_least: 1}]
      attack.resisted: [{id: thirty-a-minute, metric: sessions.displaced, over: every, at_most: 302}]
      agents.members:
        - name: asker
          nodes: [node_2..node_19]
          decides: {type: scripted, steps: [{do: query, with: {source: node_1, account: node_1}, times: 1000000}]}
          may: {actions: [query]}
          turns: {first: 10 s, every: 20 ms, count: 40}
  - name: judged-once
    set:
      workload.changes: [{transaction: "00@2", replace: when begins(lock_hash) == SOON and, with: when}]
