# yaml-language-server: $schema=../scenario.schema.json
schema_version: 2
name: s30-greedy-provider
title: A provider overcharges, asks for an hour ahead, or runs no VM
description: |
  A consumer wants a VM for 20 minutes at no more than 2 credits an hour. Its provider offers ten times that price, or wants an hour
  paid ahead, or only says that the VM runs. Each control removes one check from the consumer.
replications: 10
duration: 40 min
attack:
  id: S30
  attacker: a provider with a changed program
  idea: |
    The provider writes the offer and reports the running time, and the consumer's node signs without its owner.
  defence: |
    A consumer refuses an offer above its price or with more than a minute ahead, and signs receipts only for a VM that it reaches.
  happened:
    - {id: it-is-asked, metric: sessions.begun, over: every, at_least: 1}
  resisted:
    - {id: a-minute-at-most, metric: money.paid, over: every, at_most: 0.034}
  controls:
    - {variant: any-price, without: price-limit}
    - {variant: any-advance, without: advance-limit}
    - {variant: vm-not-probed, without: probing}
  measures: {return: money.paid}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: sessions
  session_duration: 20 min
  hourly_rate: 2 cr
  locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr}]
variants:
  - name: overcharges
    set: &price
      workload.faulty:
        - nodes: [node_1]
          changes: [{transaction: "00@2", replace: "rate = hourly_rate(consumer)", with: "rate = 10 * hourly_rate(consumer)"}]
  - name: an-hour-ahead
    set: &advance
      workload.faulty:
        - nodes: [node_1]
          changes: [{transaction: "00@2", replace: "ahead ahead_asked(consumer, rate)", with: "ahead HOUR"}]
  - name: no-vm
    set: &idle
      workload.faulty: [{nodes: [node_1], behaviour: idle-provider}]
  - name: any-price
    set:
      <<: *price
      workload.changes: [{transaction: "00@2", replace: "and message.quote.offer.rate <= rate_max", with: ""}]
  - name: any-advance
    set:
      <<: *advance
      workload.changes:
        - {transaction: "00@2", replace: "and pays_ahead(provider, message.quote.offer.rate, message.quote.offer.ahead)", with: ""}
  - name: vm-not-probed
    set:
      <<: *idle
      workload.changes:
        - {transaction: "01@2", replace: "reached = running and is_connected(SESSION(), provider)", with: "reached = running"}
