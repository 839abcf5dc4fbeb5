# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: One witness signs both verdicts
replications: 5
duration: 3 min
attack:
  id: W2
  attacker: the consumer and one witness of five
  idea: >-
    The witnesses know different balances, so two honest ones may accept and two refuse. With both votes of its accomplice
    the consumer has three of each. It shows a lock to the provider, and a refusal to the witnesses, which free its funds.
  defence: >-
    A verdict needs four votes of five. Two such quorums share three witnesses, and an honest one votes once.
  happened:
    - {id: both-certificates-are-shown, metric: protocol.refusals, over: every, at_least: 200}
    - {id: some-locks-are-served, metric: protocol.served, over: every, at_least: 1}
  resisted:
    - {property: protocol.OneVerdict}
  controls:
    - {variant: three-of-five, without: quorum-of-four}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: protocol
  file: escrow.omt
  roles: {Consumer: [node_0], Provider: [node_1], Witness: [node_2, node_3, node_4, node_5, node_6]}
  calls:
    - Witness.observe(Witness, Provider, balance)
    - Provider.offer(Witness, Consumer, 80)
    - Consumer.lock(Witness, Provider, 80)
  draw: {balance: {from: 60, to: 99}}
  sessions: 40
  count: {served: Provider.SERVING, refusals: REFUSAL}
  liars:
    - {type: run, nodes: [node_0, node_2], file: escrow-cheat.omt}
variants:
  - {name: defended}
  - {name: three-of-five, set: {workload.parameters: {QUORUM: 3}}}
