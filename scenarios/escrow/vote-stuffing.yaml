# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
title: One witness counts itself four times
replications: 5
duration: 2 min
attack:
  id: W1
  attacker: the consumer and one witness of five
  idea: >-
    A consumer with 100 credits asks for a lock of 200. Four witnesses refuse. It shows the provider four copies of its
    accomplice's vote.
  defence: The provider counts each witness of the cabal once.
  happened:
    - {id: certificate-is-shown, metric: protocol.certificates, over: every, at_least: 10}
  resisted:
    - {property: protocol.Funded}
    - {id: nothing-is-served, metric: protocol.served, over: every, at_most: 0}
  controls:
    - {variant: copies-count, without: distinct-signers}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: protocol
  file: escrow.omt
  roles: {Consumer: [node_0], Provider: [node_1], Witness: [node_2, node_3, node_4, node_5, node_6]}
  calls:
    - Witness.observe(Witness, Provider, 100)
    - Provider.offer(Witness, Consumer, 200)
    - Consumer.lock(Witness, Provider, 200)
  sessions: 10
  count: {served: Provider.SERVING, certificates: LOCK}
  liars:
    - {type: run, nodes: [node_0, node_2], file: escrow-cheat.omt}
variants:
  - {name: defended}
  - name: honest-consumer    # is served, whatever the witness sends
    set:
      workload.liars[0].nodes: [node_2]
      workload.calls[1]: Provider.offer(Witness, Consumer, 80)
      workload.calls[2]: Consumer.lock(Witness, Provider, 80)
      attack.happened: [{id: all-are-asked, metric: protocol.sessions, over: every, at_least: 10}]
      attack.resisted: [{id: all-are-served, metric: protocol.served, over: every, at_least: 10}]
  - {name: copies-count, set: {workload.parameters: {VOTES_EACH: 4}}}
