# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s01-own-cabal
title: A provider with eleven Sybil identities and an invented history
description: |
  A consumer uses a VM for a minute at 2 credits an hour, and the provider reports a day. In the control, protocol v1, witnesses
  decide the duration, and both they and the provider's trust score come from a chain that the provider wrote.
replications: 5
duration: 3 h
attack:
  id: S1
  attacker: a provider with eleven identities and ninety invented sessions
  idea: |
    The author of the chain that witnesses and trust are read from decides what a session costs.
  defence: |
    Only the consumer signs what it owes. It pays for at most two minutes: one served, one in advance.
  happened:
    - {id: sessions-begin, metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: two-minutes-at-most, metric: money.paid, over: every, at_most: 0.067}
  controls:
    - {variant: version-1, without: consumer-signs}
  measures: {return: money.paid}
network: {preset: omerta, nodes: 12, loss: off}
workload:
  type: sessions
  session_duration: 1 min
  balance: 100 cr
  hourly_rate: 2 cr
  roles:
    consumers: [node_0]
    providers: [node_1]
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 50 cr}]
  faulty:
    - nodes: [node_1]
      behaviour: as-written
      changes:
        - transaction: "01@2"
          replace: "told_at = NOW() SEND(consumer, MACHINE_STATE { lock lock_hash })"
          with: "told_at = NOW() SEND(consumer, MACHINE_STATE { lock lock_hash, count DURATION(86400000) })"
variants:
  - {name: receipts}
  - name: version-1
    set:
      workload.version: 1
      workload.knowledge: current
      workload.roles.witnesses: [node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11]
      workload.faulty:
        - nodes: [node_1, node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11]
          behaviour: as-written
          invented_sessions: 90
          changes:
            - transaction: "01"
              replace: "COLLECTING_OBSERVATIONS auto when connectivity_verified ( BROADCAST(witnesses, OBSERVATION { witness peer_id, observed_seconds SECONDS(ended_at - verified_at), escrowed escrow_held(consumer, session_id) }) SEND(peer_id, OBSERVATION { witness peer_id, observed_seconds SECONDS(ended_at - verified_at),"
              with: "COLLECTING_OBSERVATIONS auto when connectivity_verified ( BROADCAST(witnesses, OBSERVATION { witness peer_id, observed_seconds 86400, escrowed escrow_held(consumer, session_id) }) SEND(peer_id, OBSERVATION { witness peer_id, observed_seconds 86400,"
