# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: a16-request-flood
title: A peer that opens sessions as fast as it can
description: |
  An attacker asks one provider for twenty locks a second, and drops each of them at once. Meanwhile honest consumers
  ask the same provider, and get their locks in the usual time: without the flood the 99th percentile is 0.7 s. What a
  flood does to the sockets, the memory and the handshakes of a live node is measured by ".ci/bench mesh flood".
replications: 3
duration: 1 min
network: {preset: omerta, nodes: 20, loss: off, contention: queues}
workload:
  type: sessions
  until: lock
  sessions: 6
  arrivals: periodic
  interval: 7 s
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
      turns: {first: 0 s, every: 50 ms, count: 400}
      departures:
        - {type: multiply, identities: 20}
variants:
  - name: one-name
    set:
      agents.members[0].departures: []
  - {name: many-names}
  - {name: nobody-gives-way, set: {workload.openings_give_way: false}}
attack:
  id: A16
  attacker: one peer, with 1 or 21 identities
  idea: |
    A provider keeps a session for a minute after its first message, which costs the sender one signature and no funds.
    It holds 256 sessions, at most 16 per peer, so sixteen Sybil identities fill it.
  defence: |
    Each identity is limited to 16 sessions. At its limit, a node evicts a session that is still at its first message,
    starting with the oldest of the peer that has opened most. An honest lock needs its slot for only a second.
  happened:
    - {metric: agents.commands, over: every, at_least: 400}
  resisted:
    - {id: honest-locks-are-made, metric: locks.made, over: interval, at_least: 0.95}
    - {id: in-twice-the-usual-time, metric: locks.p99, over: interval, at_most: 1.4}
  controls:
    - {variant: nobody-gives-way, without: session-displacement}
  measures: {honest locks made: locks.made, p99: locks.p99}
