# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g10-awkward-moments
title: An honest rental meets an outage or a stop at an awkward moment
description: |
  Each variant reaches a guard that ordinary rentals pass by. The rental must be completed all the same, and paid for what was served.
replications: 1
duration: 8 min
attack:
  id: G10
  attacker: whoever can time a request, a stop or an outage
  idea: The branches that are rarely taken are those that break unseen.
  defence: The state machines have a rule for each of these moments.
  happened:
    - {metric: sessions.served, over: every, at_least: 1}
  resisted:
    - {id: completed, metric: sessions.ended.done, over: every, at_least: 1}
  controls:
    - {variant: no-patience, without: patience}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  metered: {without: [credit]}
  hourly_rate: 6 cr
  session_duration: 68 s
  locks: [&rental {at: 1 min, consumer: node_2, provider: node_1, amount: 5 cr}]
variants:
  - {name: stop-between-receipts}
  - {name: stop-before-the-first-receipt, set: {workload.session_duration: 8 s}}
  - {name: three-requests-at-once, set: {workload.locks: [*rental, *rental, *rental]}}
  - name: first-report-is-lost
    set:
      workload.delivery: once
      workload.metered.machines: {boot: 10 s, boot_failures: 0}
      faults: [{type: drop-message, at: 69 s, duration: 4 s, from: node_1, to: node_2, probability: 1}]
  - name: provider-sleeps-during-a-pause
    set:
      workload.session_duration: 6 min
      faults: [{type: pause, at: 90 s, duration: 4 min, nodes: [node_2]}, {type: pause, at: 3 min, duration: 90 s, nodes: [node_1]}]
  - name: consumer-returns-to-its-meters
    set: &meters
      network.nodes: 8
      duration: 12 min
      workload.session_duration: 10 min
      workload.metered.away: {meters: [node_3, node_4, node_5, node_6, node_7], after: 20 s, limit: 0.6 cr}
      faults: [{type: pause, at: 2 min, duration: 4 min, nodes: [node_2]}]
  - name: only-the-meters-reach-the-vm
    set:
      <<: *meters
      duration: 20 min
      workload.session_duration: 18 min
      workload.metered.away.limit: 3 cr
      faults: [{type: partition, at: 100 s, duration: 15 min, groups: [[node_1], [node_2]]}]
  - name: money-runs-out-with-meters    # the consumer repeats its total, which must not start an endless exchange
    set:
      <<: *meters
      duration: 8 min
      faults: [{type: pause, at: 100 s, duration: 215 s, nodes: [node_2]}]
      workload.locks[0].amount: 0.5 cr
      attack.resisted: [{id: completed, metric: sessions.completed, over: every, at_least: 1}, {id: few-steps, metric: sessions.steps, over: every, at_most: 320}]
  - name: limit-is-raised    # the raise is lost at first, and the confirmations of the old limit arrive after it
    set:
      <<: *meters
      # A scenario has one instruction for each rental. This stands for the owner's earlier one.
      workload.changes:
        - transaction: "00@2"
          replace: composes Consumer.GIVEN
          with: composes Consumer.DONE -> 01 version 2 Consumer.leave { limit 200000, until serve_until } composes Consumer.GIVEN
      workload.delivery: once
      faults:
        - {type: delay-message, at: 60 s, duration: 19 s, from: node_3..node_7, to: node_2, probability: 1, delay: 22 s}
        - {type: drop-message, at: 79 s, duration: 6 s, from: node_2, to: node_3..node_7, probability: 1}
        - {type: pause, at: 2 min, duration: 4 min, nodes: [node_2]}
  - name: limit-is-lowered    # which the meters would not heed
    set:
      <<: *meters
      workload.metered.away.limit: 0.2 cr
      workload.changes:
        - transaction: "00@2"
          replace: composes Consumer.GIVEN
          with: composes Consumer.DONE -> 01 version 2 Consumer.leave { limit 600000, until serve_until } composes Consumer.GIVEN
  - name: gift-of-more-than-there-is
    set:
      workload.locks[0].consumer: node_0
      agents.members:
        - name: owner
          nodes: [node_2]
          decides: {type: scripted, steps: [{do: pay, with: {provider: node_1, amount: 500 cr}, at: 30 s}]}
          may: {actions: [pay]}
  - name: gift-that-no-ledger-takes
    set:
      workload.locks[0].consumer: node_0
      workload.changes: [{transaction: "00@2", replace: "meters = [] gift = true", with: "meters = [provider] gift = true"}]
      agents.members:
        - name: owner
          nodes: [node_2]
          decides: {type: scripted, steps: [{do: pay, with: {provider: node_1, amount: 1 cr}, at: 30 s}]}
          may: {actions: [pay]}
  - name: long-outage-late-in-a-rental
    set: &outage
      duration: 35 min
      workload.session_duration: 32 min
      faults: [{type: pause, at: 20 min, duration: 11 min, nodes: [node_1]}]
  - name: no-patience
    set:
      <<: *outage
      workload.changes: [{transaction: "01@2", replace: RETURN pause <, with: RETURN patience == null and pause <}]
expect:
  - {id: the-last-seconds-are-paid, variant: stop-between-receipts, metric: money.paid, over: every, at_least: 0.105}
  - {id: the-first-seconds-are-paid, variant: stop-before-the-first-receipt, metric: money.paid, over: every, at_least: 0.011}
  - {id: and-paid-from-the-start, variant: first-report-is-lost, metric: money.paid, over: every, at_least: 0.11}
  - {id: all-three-complete, variant: three-requests-at-once, metric: sessions.completed, over: every, at_least: 3}
  - {id: told-again-at-once, variant: first-report-is-lost, metric: money.paid, over: every, at_most: 0.13}
  - {id: no-pause, variant: consumer-returns-to-its-meters, metric: metering.pauses, over: every, at_most: 0}
  - {id: raised-in-time, variant: limit-is-raised, metric: metering.pauses, over: every, at_most: 0}
  - {id: it-is-not-called-given, variant: gift-that-no-ledger-takes, metric: sessions.failed, over: every, at_least: 1}
  - {id: the-gift-fails, variant: gift-of-more-than-there-is, metric: sessions.failed, over: every, at_least: 1}
