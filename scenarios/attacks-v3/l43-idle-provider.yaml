# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l43-idle-provider
title: A provider runs no VM for a detached job
description: |
  The consumer leaves a session of two hours at 6 credits an hour, and sleeps for most of it. It has never traded with the provider, so it
  risks only its allowance of ten minutes. The provider answers the meters with the VM's key, and claims the rest as credit.
replications: 2
duration: 130 min
attack:
  id: L43
  attacker: a provider with a changed program
  idea: Meters cannot tell a VM from its key, and a consumer that was away cannot tell how long its VM has run.
  defence: Meters sign only an advance that the consumer's trust covers. The consumer signs the rest when it has fetched what the VM holds.
  happened:
    - {id: the-meters-sign, metric: money.paid, over: every, at_least: 1}
  resisted:
    - {id: the-advance-and-two-minutes, metric: money.paid, over: every, at_most: 1.25}
  controls:
    - {variant: meters-sign-all, without: metered-advance}
    - {variant: signs-unfetched, without: fetch-first}
  measures: {return: money.paid}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  session_duration: 110 min
  hourly_rate: 6 cr
  metered:
    dealt: 0 cr
    away: {meters: [node_2, node_3, node_4, node_5, node_6], after: 20 s, limit: 24 cr}
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 24 cr}]
  faulty: [{nodes: [node_1], behaviour: idle-provider}]
faults: [{type: pause, at: 5 min, duration: 90 min, nodes: [node_0]}]
variants:
  - {name: all-rules}
  - name: meters-sign-all
    set:
      workload.changes: [{transaction: "01@2", replace: "+ advance_limit(lock_hash)", with: "+ MAX(lock.amount, advance_limit(lock_hash))"}]
  - name: signs-unfetched
    set:
      workload.changes: [{transaction: "01@2", replace: "and HAS_FETCHED(fetched_at, NOW())", with: ""}]
