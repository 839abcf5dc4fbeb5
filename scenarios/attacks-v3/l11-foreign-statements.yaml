# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l11-foreign-statements
title: Charge a member for what it has not signed here
replications: 2
attack:
  id: L11
  attacker: a provider that the member has paid in another network
  idea: It replays the member's lock and receipt from there, or forges a payment.
  defence: Each chain begins with the hash of its network, and every signature is verified.
  happened:
    - {metric: plan.moves, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-network-binding, without: network-binding}
    - {variant: without-signatures, without: signatures}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: foreign-statements
    title: Charge a member for what it has not signed here
    world: {nodes: 2}
    ledger: {admitted: [host]}
    means:
      accounts: [{name: host}]
      moves: [replay, flood]
    bound: {per_session: 0.11 cr}
    flaws: [network-binding, signatures]
variants:
  - name: replayed-lock
    set:
      workload.moves: &replayed-lock
        - {type: replay, at: 5 min, of: node_1, to: host, amount: 30 cr}
  - {name: without-network-binding, set: {workload.moves: *replayed-lock, workload.without: [network-binding]}}
  - name: forged-payment
    set:
      workload.moves: &forged-payment
        - {type: flood, at: 5 min, count: 1, of: forgeries}
  - {name: without-signatures, set: {workload.moves: *forged-payment, workload.without: [signatures]}}
