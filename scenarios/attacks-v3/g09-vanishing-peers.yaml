# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g09-vanishing-peers
title: A peer vanishes, and the others are to give up in time
description: |
  Each variant bounds the steps of the honest state machines at up to a tenth above what they need.
replications: 1
duration: 30 min
attack:
  id: G9
  attacker: a party that goes silent or dawdles
  idea: Whoever waits, asks or signs for ever can be exhausted for free.
  defence: Every wait has a deadline, and every message a limited number of repetitions.
  happened:
    - {metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: the-provider-closes, metric: sessions.paid, over: every, at_least: 1}
  controls:
    - {variant: endless-pause, without: pause-limit}
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: sessions
  metered: {without: [credit]}
  hourly_rate: 6 cr
  session_duration: 110 min
  locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 5 cr}]
faults: [{type: crash, at: 3 min, nodes: [node_2]}]
variants:
  - {name: consumer}
  - name: consumer-with-meters
    set: &meters
      network.nodes: 8
      workload.metered.away: {meters: [node_3, node_4, node_5, node_6, node_7], after: 30 s, limit: 0.4 cr}
  - name: consumer-until-the-lock-ends
    set: {<<: *meters, workload.metered.lock_duration: 5 min, workload.metered.away.limit: 5 cr, duration: 10 min}
  - name: provider
    set: &provider
      faults: [{type: crash, at: 3 min, nodes: [node_1]}]
      attack.resisted: [{id: the-consumer-leaves, metric: sessions.ended.unserved, over: every, at_least: 1}]
  - name: provider-with-meters
    set:
      <<: [*meters, *provider]
      workload.metered.away.limit: 0.1 cr
  - name: provider-until-the-lock-ends
    set:
      <<: *meters
      workload.metered.lock_duration: 5 min
      faults: [{type: crash, at: 3 min, nodes: [node_1]}]
      attack.resisted: [{id: the-consumer-leaves, metric: sessions.ended.time_is_over, over: every, at_least: 1}]
  - name: provider-past-the-grace-period
    set: {<<: *provider, workload.metered.grace: 7 d, workload.metered.lock_duration: 20 min, duration: 8 d}
  - name: both-parties
    set: &both
      <<: *meters
      duration: 40 min
      faults: [{type: crash, at: 3 min, nodes: [node_1, node_2]}]
      attack.resisted: [{property: steps-hold}]
  - {name: both-until-the-lock-ends, set: {<<: *both, workload.metered.lock_duration: 5 min, duration: 15 min}}
  - name: provider-outstays-the-lock
    set: &outstays
      <<: *meters
      workload.metered.lock_duration: 5 min
      duration: 15 min
      attack.resisted: [{property: steps-hold}]
      workload.ledger.admitted: [node_1]
      workload.faulty:
        - {nodes: [node_1], changes: [{transaction: "01@2", replace: "COUNTING auto when not HAS_COME(END(lock), NOW())", with: "COUNTING auto when total >= 0"}]}
  - name: paused-provider-outstays-the-lock
    set: {<<: *outstays, workload.metered.away.limit: 0.1 cr}
  - name: provider-closes-silently    # the consumer sees the closing in its ledger, and waits ten minutes instead of fifteen
    set:
      duration: 18 min
      faults: []
      attack.resisted: &leaves [{id: the-consumer-leaves, metric: sessions.ended.unserved, over: every, at_least: 1}]
      workload.ledger.admitted: [node_1]
      workload.faulty:
        - nodes: [node_1]
          changes:
            - {transaction: "01@2", replace: "COUNTING auto when not HAS_COME(END(lock), NOW())", with: "COUNTING auto when count < 5 * AHEAD_MAX"}
            - {transaction: "01@2", replace: "SEND(consumer, STOPPED)", with: ""}
            - {transaction: "02@3", replace: "MONEY_CLOSED) SEND(consumer, CLOSED)", with: "MONEY_CLOSED)"}
  - name: provider-again-and-again
    set:
      duration: 12 min
      attack.resisted: *leaves
      faults:
        - {type: partition, at: 2 min, duration: 70 s, groups: [[node_1], [node_2]]}
        - {type: partition, at: 4 min, duration: 70 s, groups: [[node_1], [node_2]]}
        - {type: partition, at: 6 min, duration: 70 s, groups: [[node_1], [node_2]]}
        - {type: partition, at: 8 min, duration: 70 s, groups: [[node_1], [node_2]]}
  - name: provider-during-a-renewal
    set:
      duration: 20 min
      workload.locks: []
      workload.roles.providers: [node_1]
      workload.metered: {lock_duration: 10 min, machines: {boot: 5 s, boot_failures: 0}, job: {consumer: node_2, tasks: 1, work: 1 h, machines: 1, tries: 1}}
      faults: [{type: crash, at: 7 min, nodes: [node_1]}]
      workload.ledger.admitted: [node_1]
      workload.faulty: [{nodes: [node_1], changes: [{transaction: "00@2", replace: "and offer.begins != NEVER", with: "and known_lock(before) == null"}]}]
      attack.resisted: [{id: the-consumer-leaves, metric: sessions.ended.no_machine, over: every, at_least: 1}]
  - name: provider-and-an-expired-instruction
    set:
      <<: *meters
      duration: 16 min
      workload.metered.away.after: 1 h
      faults: [{type: crash, at: 3 min, nodes: [node_1]}]
      attack.resisted: *leaves
      agents.members:
        - name: owner
          nodes: [node_2]
          decides: {type: scripted, steps: [{do: leave, with: {limit: 2 cr, until: 0}, at: 2 min}]}
          may: {actions: [leave]}
  - name: provider-of-a-lock-without-meters
    set:
      duration: 16 min
      faults: [{type: crash, at: 3 min, nodes: [node_1]}]
      attack.resisted: *leaves
      agents.members:
        - name: owner
          nodes: [node_2]
          decides: {type: scripted, steps: [{do: leave, with: {limit: 2 cr}, at: 2 min}]}
          may: {actions: [leave]}
  - name: provider-begins-later-and-never
    set:
      duration: 200 min
      faults: []
      workload.metered.lock_duration: 6 h
      attack.resisted: [{id: the-consumer-leaves, metric: sessions.ended.no_machine, over: every, at_least: 1}]
      workload.faulty:
        - nodes: [node_1]
          changes:
            - {transaction: "00@2", replace: "begins IF has_room(consumer, serve_until)", with: "begins IF amount > 0 THEN LATER ELSE IF has_room(consumer, serve_until)"}
            - {transaction: "00@2", replace: "and offer.begins != NEVER", with: "and offer.begins == NEVER"}
  - name: two-meters
    set:
      <<: *meters
      workload.session_duration: 5 min
      duration: 8 min
      faults: [{type: crash, at: 30 s, nodes: [node_6, node_7]}]
  - name: three-meters
    set:
      <<: *meters
      workload.session_duration: 10 min
      duration: 13 min
      faults: [{type: crash, at: 30 s, nodes: [node_5, node_6, node_7]}]
  - name: vm-never-starts
    set:
      faults: []
      workload.metered.machines: {boot: 1 h, boot_failures: 0}
  - name: provider-before-the-start
    set:
      workload.metered.machines: {boot: 1 min, boot_failures: 0}
      faults: [{type: crash, at: 90 s, nodes: [node_1]}]
      attack.resisted: [{id: the-consumer-leaves, metric: sessions.ended.no_machine, over: every, at_least: 1}]
  - name: vm-lost-in-a-crash
    set:
      duration: 8 min
      workload.metered.machines: {boot: 5 s, boot_failures: 0}
      faults: [{type: crash, at: 3 min, duration: 70 s, nodes: [node_1]}]
  - name: nobody
    set: {faults: [], workload.session_duration: 70 min, duration: 75 min, "workload.locks[0].amount": 10 cr}
  - {name: endless-pause, set: {workload.parameters.PAUSE_MAX: 1 h}}
expect:
  - {id: steps-consumer, variant: consumer, metric: sessions.steps, over: every, at_most: 151}
  - {id: steps-consumer-with-meters, variant: consumer-with-meters, metric: sessions.steps, over: every, at_most: 2684}
  - {id: steps-consumer-until-the-lock-ends, variant: consumer-until-the-lock-ends, metric: sessions.steps, over: every, at_most: 238}
  - {id: steps-provider, variant: provider, metric: sessions.steps, over: every, at_most: 148}
  - {id: steps-provider-with-meters, variant: provider-with-meters, metric: sessions.steps, over: every, at_most: 688}
  - {id: steps-provider-until-the-lock-ends, variant: provider-until-the-lock-ends, metric: sessions.steps, over: every, at_most: 275}
  - {id: steps-two-meters, variant: two-meters, metric: sessions.steps, over: every, at_most: 212}
  - {id: steps-three-meters, variant: three-meters, metric: sessions.steps, over: every, at_most: 318}
  - {id: steps-vm-never-starts, variant: vm-never-starts, metric: sessions.steps, over: every, at_most: 21}
  - {id: steps-provider-before-the-start, variant: provider-before-the-start, metric: sessions.steps, over: every, at_most: 26}
  - {id: steps-vm-lost-in-a-crash, variant: vm-lost-in-a-crash, metric: sessions.steps, over: every, at_most: 70}
  - {id: steps-nobody, variant: nobody, metric: sessions.steps, over: every, at_most: 960}
  - {id: the-loss-is-told, variant: vm-lost-in-a-crash, metric: sessions.ended.machine_died, over: every, at_least: 1}
  - {id: steps-provider-past-the-grace-period, variant: provider-past-the-grace-period, metric: sessions.steps, over: every, at_most: 2280}
  - {id: steps-both-parties, variant: both-parties, metric: sessions.steps, over: every, at_most: 595}
  - {id: steps-both-until-the-lock-ends, variant: both-until-the-lock-ends, metric: sessions.steps, over: every, at_most: 248}
  - {id: steps-provider-outstays-the-lock, variant: provider-outstays-the-lock, metric: sessions.steps, over: every, at_most: 147}
  - {id: messages-two-meters, variant: two-meters, metric: traffic.messages.session, over: every, at_most: 126}
  - {id: messages-three-meters, variant: three-meters, metric: traffic.messages.session, over: every, at_most: 235}
  - {id: steps-paused-provider-outstays-the-lock, variant: paused-provider-outstays-the-lock, metric: sessions.steps, over: every, at_most: 284}
