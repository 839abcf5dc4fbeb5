# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l07-former-steward
title: A former steward goes on signing
replications: 2
attack:
  id: L7
  attacker: the founder, after the members have appointed another steward
  idea: Its admissions would create money, and its seals are senior to those of its successor.
  defence: Its successor's opening pins the heads that count of a former steward.
  happened:
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: admits-without-pinned-heads, without: pinned-heads}
    - {variant: seals-without-pinned-heads, without: pinned-heads}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  challenge:
    name: former-steward
    title: A former steward goes on signing
    world: {nodes: 2}
    ledger: {steward: founder, witnesses: []}
    means:
      accounts: [{name: founder, money: 31 cr}, {name: mule}]
      moves: [appoint, pay, admit, seal]
    bound: {per_session: 0.11 cr}
    flaws: [pinned-heads]
variants:
  - name: admits
    set:
      workload.moves: &admits
        - {type: appoint, at: 5 min, witnesses: [node_0]}
        - {type: pay, at: 30 min, name: shown, by: founder, to: node_1, amount: 30 cr}
        - {type: admit, at: 1 h, by: founder, to: mule, amount: 50 cr}
  - {name: admits-without-pinned-heads, set: {workload.moves: *admits, workload.without: [pinned-heads]}}
  - name: seals
    set:
      workload.moves: &seals
        - {type: appoint, at: 5 min, witnesses: [node_0]}
        - {type: pay, at: 30 min, name: shown, by: founder, to: node_1, amount: 30 cr}
        - {type: pay, at: 1 h, name: rival, by: founder, to: mule, amount: 30 cr}
        - {type: seal, at: 1 h, by: founder, entry: rival}
  - {name: seals-without-pinned-heads, set: {workload.moves: *seals, workload.without: [pinned-heads]}}
