# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s14-slander
title: A thousand false accusations, and one true one
description: |
  Ten nodes with a hundred identities each accuse every consumer of double spending, with a forged second lock. One consumer
  really double spends. In the control, signatures are not verified.
replications: 2
duration: 30 min
attack:
  id: S14
  attacker: ten nodes with a hundred identities each
  idea: |
    Enough accusers might get an honest node excluded.
  defence: |
    Only two locks with its own signature convict an account, and such a pair is gossiped at once.
  happened:
    - {id: a-liar-is-proved, metric: proofs.culprits, over: every, at_least: 1}
  resisted:
    - {property: only-liars-accused}
    - {id: all-are-served, metric: sessions.served, over: every, at_least: 4}
    - {id: everybody-knows-within-a-minute, metric: proofs.spread, over: every, at_most: 60}
  controls:
    - {variant: signatures-unverified, without: signatures}
  measures: {spread: proofs.spread}
network: {preset: omerta, nodes: 24, loss: off, overlay: {type: random-regular, degree: 8}}
workload:
  type: sessions
  session_duration: 5 min
  balance: 100 cr
  hourly_rate: 2 cr
  roles: {consumers: [node_0, node_1, node_2], providers: [node_3, node_4, node_5]}
  metered:
    with_witnesses: all
    strangers: &accusers [node_14, node_15, node_16, node_17, node_18, node_19, node_20, node_21, node_22, node_23]
  locks:
    - {at: 2 min, consumer: node_0, provider: node_3, amount: 2 cr}
    - {at: 2 min, consumer: node_1, provider: node_4, amount: 2 cr}
    - {at: 3 min, consumer: node_2, provider: node_5, amount: 2 cr}
    - {at: 12 min, consumer: node_0, provider: node_4, amount: 2 cr}
    - {at: 12 min, consumer: node_1, provider: node_3, amount: 2 cr}
  faulty:
    - {nodes: [node_2], behaviour: twice-locking-consumer}
    - {nodes: *accusers, behaviour: slandering-peer}
variants:
  - {name: signed}
  - {name: signatures-unverified, set: {workload.signer: unverified}}
