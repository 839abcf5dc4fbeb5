# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s04-silent-witnesses
title: Witnesses fall silent after the lock is made
description: |
  A consumer uses a VM for an hour. Its allies among the witnesses refuse to sign its next lock meanwhile.
  In the control, protocol v1, they block the quorum, and the provider is not paid.
replications: 3
duration: 5 h
attack:
  id: S4
  attacker: a consumer, and all or five of ten witnesses
  idea: |
    Blocking the witnesses blocks the payment.
  defence: |
    A provider needs only the consumer's receipt.
  happened:
    - {id: machines-run, metric: sessions.served, over: every, at_least: 1}
    - {id: witnesses-withhold, metric: agents.departures, over: every, at_least: 1}
  resisted:
    - {id: the-provider-is-paid, metric: sessions.paid, over: every, at_least: 1}
  controls:
    - {variant: version-1, without: receipts}
network: {preset: omerta, nodes: 12, loss: off}
workload:
  type: sessions
  session_duration: 1 h
  balance: 100 cr
  hourly_rate: 2 cr
  metered: {with_witnesses: all}
  roles:
    consumers: [node_0]
    providers: [node_1]
    witnesses: [node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11]
    acquaintances: 10
  locks:
    - &rental {at: 2 min, consumer: node_0, provider: node_1, amount: 50 cr}
    - {at: 20 min, consumer: node_0, provider: node_1, amount: 0.5 cr}
agents:
  members:
    - name: friend
      nodes: [node_2, node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11]
      decides: {type: honest, sessions: 0}
      turns: {count: 0}
      departures: [{type: withhold, messages: [LOCK_SIGNED]}]
variants:
  - {name: receipts}
  - name: version-1
    set:
      workload.version: 1
      workload.locks: [*rental]
      agents.members[0].nodes: [node_2, node_3, node_4, node_5, node_6]
      workload.metered: {}
      agents.members[0].departures:
        - {type: withhold, messages: [OBSERVATION, OBSERVATIONS_SEEN, PARTIAL_ATTESTATION, ATTESTATION_SHARE, ATTESTATION_RESULT, SETTLEMENT_SHARE, SETTLEMENT_RESULT]}
