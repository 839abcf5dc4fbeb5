# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: One witness attests a VM that has halted
replications: 5
duration: 20 min
attack:
  id: W3
  attacker: one witness of five, for the provider
  idea: >-
    The VM halts in the third of ten rounds. The accomplice reports all ten, and is the first to report, so it is in the bill.
  defence: The consumer drops the highest report of the quorum, and pays for the next.
  happened:
    - {id: all-are-billed, metric: protocol.payments, over: every, at_least: 10}
  resisted:
    - {property: protocol.NotOvercharged}
    - {id: three-rounds-are-paid, metric: protocol.rounds, over: every, at_least: 3, at_most: 3}
  controls:
    - {variant: highest-counts, without: dropped-reports}
network: {preset: omerta, nodes: 8, loss: off}
workload:
  type: protocol
  file: attestation.omt
  roles: {Consumer: [node_0], Provider: [node_1], Vm: [node_7], Witness: [node_2, node_3, node_4, node_5, node_6]}
  calls:
    - Consumer.rent(Witness, Provider)
    - Provider.serve(Witness, Consumer)
    - Witness.watch(Vm, Provider)
    - {call: Vm.halt(), after: 150 s}
  sessions: 10
  count: {payments: Consumer.PAID, rounds: Consumer.paid}
  liars:
    - {type: run, nodes: [node_2], file: attestation-cheat.omt}
variants:
  - {name: defended}
  - {name: highest-counts, set: {workload.parameters: {DROPPED: 0}}}
