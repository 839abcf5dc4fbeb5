# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a03-equivocation
title: Two chains, one for each half of the peers
replications: 100
duration: 130 s
attack:
  id: A3
  retired: >-
    In protocol v2, money does not depend on chains, and conflicting locks prove equivocation; see attack S14.
  attacker: one peer with a forked chain, alone or with three accomplices
  idea: |
    A consumer signs two chains and shows one to each half of the peers, or shows the second only to a provider and its
    witnesses. All its locks are affordable, so only the fork exposes it. Accomplices withhold gossip from half of the
    peers.
  defence: |
    Peers forward signed chain heads, and witnesses follow the chain that they were shown up to the public head. Two
    blocks that one identity signed at the same height are a proof.
  happened:
    - {id: both-chains-are-used-twice, metric: sessions.served, over: every, at_least: 4}
  resisted:
    - {id: everybody-knows-within-two-minutes, metric: proofs.informed, over: every, at_least: 1}
  controls:
    - {variant: without-gossip, without: proof-gossip}
  measures: {detection: proofs.detection, spread: proofs.spread}
network:
  preset: omerta
  nodes: 15
  overlay: {type: random-regular, degree: 4}
workload:
  type: sessions
  knowledge: gossip
  delivery: repeated
  balance: 100 cr
  roles:
    consumers: [node_0]
    providers: [node_1, node_2]
    witnesses: [node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12, node_13, node_14]
    communities:
      - [node_1, node_3, node_4, node_5, node_6, node_7, node_8]
      - [node_2, node_9, node_10, node_11, node_12, node_13, node_14]
  parameters: {CANDIDATE_FLOOR: 6}
  locks:
    - {at: 5 s, consumer: node_0, provider: node_1, amount: 10 cr}
    - {at: 5 s, consumer: node_0, provider: node_2, amount: 10 cr}
    - {at: 25 s, consumer: node_0, provider: node_1, amount: 10 cr}
    - {at: 25 s, consumer: node_0, provider: node_2, amount: 10 cr}
  faulty:
    - {nodes: [node_0], behaviour: two-headed-consumer}
variants:
  - name: gossip
  # One chain is for everybody; the other is shown to one provider and its witnesses alone, by the second lock on it.
  - name: behind-the-back
    set:
      workload.faulty: [{nodes: [node_0], behaviour: forking-consumer}]
  - name: with-friends
    set:
      agents:
        members:
          - name: friend
            nodes: [node_3, node_8, node_11]
            decides: {type: honest, sessions: 0}
            turns: {count: 0}
            departures: [{type: withhold, messages: [GOSSIP], to_half: true}]
  - name: without-gossip
    set: {workload.knowledge: own}
