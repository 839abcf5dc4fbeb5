# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g15-false-credit
title: A peer lies about credit, or a detached rental meets an awkward moment
description: |
  A consumer leaves a rental of 25 minutes at 6 credits an hour, and sleeps for 15 of them. It trusts nobody, so meters sign for ten minutes at most.
replications: 1
duration: 40 min
attack:
  id: G15
  attacker: the provider or one of the five meters, with a changed program
  idea: One answer of the provider decides what a whole absence costs, and one request of the consumer how long the VM runs unpaid.
  defence: Each party takes these only from the other. The consumer signs only a fresh and possible count, just after a fetch.
  happened:
    - {metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: the-absence-is-paid, metric: money.paid, over: every, at_least: 2.45}
    - {id: and-no-more, metric: money.paid, over: every, at_most: 2.55}
  controls:
    - {variant: anybody-answers, without: credit-from-provider}
  measures: {paid: money.paid}
network: {preset: omerta, nodes: 7, loss: off}
workload:
  type: sessions
  hourly_rate: 6 cr
  session_duration: 25 min
  metered:
    dealt: 0 cr
    away: {after: 20 s, limit: 5 cr}
  locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}]
faults: [{type: pause, at: 3 min, duration: 15 min, nodes: [node_0]}]
variants:
  - name: awake-without-a-network
    set:
      faults: [{type: partition, at: 3 min, duration: 15 min, groups: [[node_0], [node_1]]}]
  - name: stop-on-waking
    set: &stop
      faults: [{type: pause, at: 3 min, duration: 23 min, nodes: [node_0]}]
      workload.session_duration: 10 min
  - name: overstated-count
    set:
      workload.faulty:
        - nodes: [node_1]
          changes: [{transaction: "01@2", replace: "CREDIT { count SERVED(", with: "CREDIT { count 20 * AHEAD_MAX + SERVED("}]
      attack.resisted: [{id: no-more, metric: money.paid, over: every, at_most: 2.55}]
  - name: late-answer    # as one from before the absence would be
    set:
      <<: *stop
      workload.faulty:
        - nodes: [node_1]
          changes:
            - transaction: "01@2"
              replace: "SEND(consumer, CREDIT { count SERVED("
              with: "SEND(consumer, CREDIT { count AHEAD_MAX, asked_at lock.start }) SEND(consumer, CREDIT { count SERVED("
      network.delay_law: {law: constant}
  - name: vm-gone-after-a-fetch
    set:
      faults: [{type: pause, at: 3 min, duration: 3 min, nodes: [node_0]}]
      workload.changes:
        - {transaction: "01@2", replace: "reached = running and", with: "reached = running and NOW() < begun_at + 8 * AHEAD_MAX and"}
      attack.resisted: [{id: eight-minutes, metric: money.paid, over: every, at_most: 1}]
  - name: two-vms-at-an-idle-provider
    set:
      workload.metered.away.meters: &meters [node_2, node_3, node_4, node_5, node_6]
      workload.locks: [&lock {at: 1 min, consumer: node_0, provider: node_1, amount: 5 cr}, {<<: *lock, at: 90 s}]
      workload.faulty: [{nodes: [node_1], behaviour: idle-provider}]
      attack.resisted:
        - {id: one-advance, metric: money.paid, over: every, at_most: 1.4}
        - {id: no-meters-for-nothing, metric: traffic.messages.session, over: every, at_most: 790}
  - name: advance-that-covers-all
    set:
      faults: []
      workload.metered.dealt: 20 cr
      workload.metered.away.meters: *meters
      attack.resisted: [{id: meters-are-asked-once, metric: traffic.messages.session, over: every, at_most: 615}]
  - name: meter-asks-for-credit
    set:
      workload.metered.away: {meters: *meters, after: 20 s, limit: 0.5 cr}
      faults: [{type: crash, at: 3 min, nodes: [node_0]}]
      attack.resisted: [{id: a-minute-unpaid, metric: metering.unpaid, over: every, at_most: 61}]
      workload.faulty:
        - nodes: [node_2]
          changes:
            - {transaction: "01@2", replace: composes Provider.SERVING -> 02 version 3 Provider.keep, with: composes Meter.METERING -> 01 version 2 Consumer.intrude}
            - transaction: "01@2"
              replace: state BEGINNING
              with: |
                state BEGINNING
                state INTRUDING idle
                trigger intrude(lock MoneyLock) in [IDLE]
                IDLE -> INTRUDING on intrude ( store lock )
                INTRUDING -> INTRUDING on timeout(COUNT_SLACK) ( SEND(lock.provider, CREDIT_REQUEST { wanted lock.amount, asked_at NOW() }) )
  - name: meter-answers    # for a provider that gives no credit, and whose VM has paused
    set: &answers
      workload.metered.without: [credit]
      workload.metered.away.meters: *meters
      faults: [{type: pause, at: 3 min, duration: 20 min, nodes: [node_0]}]
      attack.resisted:
        - {id: the-pause-is-not-paid, metric: metering.ahead, over: every, at_most: 125}
        - {id: no-burst-on-waking, metric: traffic.messages.session, over: every, at_most: 3000}
      workload.faulty:
        - &liar
          nodes: [node_2]
          changes:
            - {transaction: "01@2", replace: composes Provider.SERVING -> 02 version 3 Provider.keep, with: composes Meter.METERING -> 01 version 2 Provider.intrude}
            - transaction: "01@2"
              replace: state STARTING
              with: |
                state STARTING
                state INTRUDING idle
                trigger intrude(lock MoneyLock) in [IDLE]
                IDLE -> INTRUDING on intrude ( store lock )
                INTRUDING -> INTRUDING on timeout(COUNT_SLACK) (
                    SEND(lock.account, CREDIT { credit lock.amount, count NOW() - lock.start - AHEAD_MAX, asked_at NOW() })
                )
  - name: meter-promises-credit    # for one that runs no VM, and does not answer
    set:
      <<: *answers
      duration: 25 min
      faults: []
      workload.changes: [{transaction: "01@2", replace: "SEND(consumer, CREDIT { count SERVED(count, looked_at, running, NOW(), left) })", with: ""}]
      attack.resisted: &leaves [{id: the-consumer-leaves, metric: sessions.ended.unserved, over: every, at_least: 1}]
      workload.faulty: [{nodes: [node_1], behaviour: idle-provider}, *liar]
  - name: provider-closes-silently
    set:
      faults: []
      attack.resisted: *leaves
      workload.faulty:
        - nodes: [node_1]
          changes:
            - {transaction: "01@2", replace: "COUNTING auto when not HAS_COME(END(lock), NOW())", with: "COUNTING auto when count < 5 * AHEAD_MAX"}
            - {transaction: "01@2", replace: "SEND(consumer, STOPPED)", with: ""}
            - {transaction: "02@3", replace: "MONEY_CLOSED) SEND(consumer, CLOSED)", with: "MONEY_CLOSED)"}
  - name: provider-vanishes-after-the-absence
    set:
      faults: [{type: crash, at: 3 min, nodes: [node_1]}]
      attack.resisted: *leaves
      workload.changes: [&short {transaction: "01@2", replace: "store until", with: "until = NOW() + 6 * AHEAD_MAX"}]
  - name: advance-after-the-absence
    set:
      faults: []
      workload.metered.away.meters: *meters
      workload.changes: [*short]
      attack.resisted: [{id: no-more-requests, metric: traffic.messages.session, over: every, at_most: 312}]
  - name: anybody-answers
    set:
      <<: *answers
      workload.changes: [{transaction: "01@2", replace: "SIGNING on CREDIT when message.sender == provider and", with: "SIGNING on CREDIT when"}]
