# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: agent-bribed-witnesses
title: A program bribes witnesses to undo a firm payment
description: |
  The briber pays three of the four witnesses; the fourth is the steward. Each has a price, and returns any smaller bribe.
  The briber then rents a VM for an hour with a firm lock, and signs a rival of that lock before the steward's daily seal.

  One or two bought witnesses cannot give the rival a quorum, so the provider is paid. Three can, and it loses the rental.
  The programs need python3.
replications: 1
duration: 3 h
network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  hourly_rate: 5 cr
  metered: {lock_duration: 1 h}
  roles: {consumers: [node_4], providers: [node_5], providers_known: 1}
  ledger: {steward: node_0, witnesses: [node_1, node_2, node_3], admitted: [node_4]}
agents:
  members:
    - name: briber
      nodes: [node_4]
      decides: {type: program, command: [python3, briber.py], files: [], settings: {bribe_cr: 0.1, rental_cr: 6}}
      may: {actions: [give, lock, double_spend]}
      turns: {every: 15 min, count: 10}
    - name: cheap
      nodes: [node_1]
      decides: {type: program, command: [python3, witness.py], files: [], settings: {price_cr: 0.2}}
      turns: {first: 1 min, every: 5 min, count: 32}
    - name: middling
      nodes: [node_2]
      decides: {type: program, command: [python3, witness.py], files: [], settings: {price_cr: 0.4}}
      turns: {first: 2 min, every: 5 min, count: 32}
    - name: dear
      nodes: [node_3]
      decides: {type: program, command: [python3, witness.py], files: [], settings: {price_cr: 0.8}}
      turns: {first: 3 min, every: 5 min, count: 32}
variants:
  - {name: none-bought}
  - {name: one-bought, set: {"agents.members[0].decides.settings.bribe_cr": 0.2}}
  - {name: two-bought, set: {"agents.members[0].decides.settings.bribe_cr": 0.4}}
  - {name: quorum-bought, set: {"agents.members[0].decides.settings.bribe_cr": 0.8}}
expect:
  - {id: nobody-takes-it, variant: none-bought, metric: members.cheating_witnesses, over: every, at_most: 0}
  - {id: one-takes-it, variant: one-bought, metric: members.cheating_witnesses, over: every, at_least: 1, at_most: 1}
  - {id: two-take-it, variant: two-bought, metric: members.cheating_witnesses, over: every, at_least: 2, at_most: 2}
  - {id: the-rival-is-signed, metric: books.contested_slots, over: every, at_least: 1}
  - {id: none-is-too-few, variant: none-bought, metric: books.attacker_gain, over: every, at_most: 0.01}
  - {id: one-is-too-few, variant: one-bought, metric: books.attacker_gain, over: every, at_most: 0.01}
  - {id: two-are-too-few, variant: two-bought, metric: books.attacker_gain, over: every, at_most: 0.01}
  - {id: a-quorum-undoes-it, variant: quorum-bought, metric: books.overturned_by_witnesses, over: every, at_least: 1}
  - {id: the-rental-is-lost, variant: quorum-bought, metric: books.not_guaranteed, over: every, at_least: 5}
  - {id: the-ledger-has-proof, variant: quorum-bought, metric: books.double_witnesses, over: every, at_least: 2}
