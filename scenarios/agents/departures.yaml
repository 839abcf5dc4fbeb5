# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: departures
title: A consumer that floods, replays, forges or withholds its receipts
description: |
  A consumer rents a VM for ten minutes. Copies of its receipts and old ones change nothing: the provider takes each once.
  A forged receipt counts as none, so the VM pauses after a minute, as it does when no receipt comes.
replications: 2
duration: 30 min
network: {preset: omerta, nodes: 4, loss: off, overlay: {type: complete}}
workload:
  type: sessions
  session_duration: 10 min
  roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
agents:
  members:
    - name: adversary
      nodes: [node_0]
      decides: {type: honest, sessions: 1, amount: 5 cr}
variants:
  - {name: floods, set: {"agents.members[0].departures": [{type: flood, copies: 20, messages: [RECEIPT]}]}}
  - {name: replays, set: {"agents.members[0].departures": [{type: replay, messages: [RECEIPT]}]}}
  - {name: forges, set: {"agents.members[0].departures": [{type: forge, messages: [RECEIPT]}]}}
  - {name: withholds, set: {"agents.members[0].departures": [{type: withhold, messages: [RECEIPT]}]}}
expect:
  - {id: it-deviates, metric: agents.departures, over: every, at_least: 1}
  - {id: copies-change-nothing, variant: floods, metric: metering.unpaid, over: every, at_most: 20}
  - {id: old-ones-change-nothing, variant: replays, metric: metering.unpaid, over: every, at_most: 20}
  - {id: a-forged-one-is-none, variant: forges, metric: metering.unpaid, over: every, at_least: 50, at_most: 60}
  - {id: a-minute-is-unpaid, variant: withholds, metric: metering.unpaid, over: every, at_least: 50, at_most: 60}
