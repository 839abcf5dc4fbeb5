# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l40-request-flood
title: A peer that opens sessions as fast as it can
description: |
  An attacker asks one provider for fifty locks a second, and drops each of them at once. Meanwhile honest consumers
  ask the same provider, and get their locks in the usual time: without the flood the 99th percentile is 0.7 s. What a
  flood does to the sockets, the memory and the handshakes of a live node is measured by ".ci/bench mesh flood".
replications: 1
duration: 30 s
network: {preset: omerta, nodes: 8, loss: off, contention: queues}
workload:
  type: sessions
  until: lock
  sessions: 6
  arrivals: periodic
  interval: 4 s
  roles:
    providers: [node_1]
    providers_known: 1
agents:
  members:
    - name: flooder
      nodes: [node_0]
      decides:
        type: scripted
        steps:
          - {do: lock, with: {provider: node_1, amount: 0.001 cr, rate_max: 0}, times: 1000000}
          - {do: answer, asked: next_lock, with: {value: 100 cr}, times: 1000000}
      may: {answers: [next_lock]}
      turns: {first: 0 s, every: 20 ms, count: 280}
      departures:
        - {type: multiply, identities: 20}
variants:
  - name: one-name
    set:
      agents.members[0].departures: []
      agents.members[0].turns.count: 40
  - {name: many-names}
  - {name: nobody-gives-way, set: {workload.openings_give_way: false}}
expect:
  - {id: the-provider-is-full, variant: many-names, metric: sessions.displaced, over: every, at_least: 1}
attack:
  id: L40
  attacker: one peer, with 1 or 21 identities
  idea: |
    A provider keeps a session for a minute after its first message, which costs the sender one signature and no funds.
    It holds 256 sessions, at most 16 per peer, so sixteen Sybil identities fill it.
  defence: |
    Each identity is limited to 16 sessions. At its limit, a node evicts a session that is still at its first message,
    starting with the oldest of the peer that has opened most. An honest lock needs its slot for only a second.
  happened:
    - {metric: agents.commands, over: every, at_least: 40}
  resisted:
    - {id: honest-locks-are-made, metric: locks.made, over: every, at_least: 0.95}
    - {id: in-twice-the-usual-time, metric: locks.p99, over: every, at_most: 1.4}
  controls:
    - {variant: nobody-gives-way, without: session-displacement}
  measures: {honest locks made: locks.made, p99: locks.p99}
