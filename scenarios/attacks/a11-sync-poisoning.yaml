# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a11-sync-poisoning
title: A witness hands out the wrong chain
replications: 100
attack:
  id: A11
  retired: >-
    In protocol v2, balances come from each node's ledger instead of the owner's chain.
  attacker: one witness of five, and the consumer
  idea: |
    A consumer with 100 credits locks 80, and a minute later 80 more. Witnesses do not know the newest part of its chain,
    which shows the first lock, and ask for it. The consumer keeps silent; its accomplice among the witnesses answers at
    once, with a chain that shows enough funds: its own.
  defence: |
    A chain is accepted only if the consumer signed every block and it contains the head that the lock names. A witness
    without such a chain refuses.
  happened:
    - {id: poison-is-served, metric: sessions.faulty.chains, over: any, at_least: 1}
  resisted:
    - {id: never-twice, metric: sessions.served, over: every, at_most: 1}
  controls:
    - {variant: any-chain, without: signed-chain}
network: {preset: omerta, nodes: 15, loss: off}
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles: {consumers: [node_0], providers: [node_1, node_2], witnesses: [node_10, node_11, node_12, node_13, node_14]}
  parameters: {CANDIDATE_FLOOR: 5}
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 80 cr}
    - {at: 60 s, consumer: node_0, provider: node_2, amount: 80 cr}
  faulty:
    - nodes: [node_0]
      behaviour: reckless-consumer
      changes:
        - transaction: "00"
          replace: AWAITING_RESULT -> AWAITING_RESULT on CHAIN_SYNC_REQUEST when
          with: AWAITING_RESULT -> AWAITING_RESULT on CHAIN_SYNC_REQUEST when false and
    - nodes: [node_10]
      behaviour: approving-witness
      changes:
        - transaction: "00"
          replace: consumer_segment = known_chain(consumer, intent.consumer_chain_head)
          with: consumer_segment = CHAIN_SEGMENT(chain, CHAIN_HEAD(chain))
variants:
  - name: defended
  - name: any-chain
    set:
      workload.changes:
        - transaction: "00"
          replace: |
            on WITNESS_CHAIN_SYNC_RESPONSE when CONTAINS(witnesses, message.sender)
                and VERIFY_CHAIN_SEGMENT(message.chain_segment, consumer)
                and CHAIN_CONTAINS_HASH(message.chain_segment, intent.consumer_chain_head) (
              consumer_segment = message.chain_segment
              observed_balance = balance_at(consumer_segment, intent.consumer_chain_head, session_id)
            )
          with: |
            on WITNESS_CHAIN_SYNC_RESPONSE when CONTAINS(witnesses, message.sender)
                and READ(message.sender, "head_hash") != null
                and CHAIN_CONTAINS_HASH(message.chain_segment, READ(message.sender, "head_hash")) (
              consumer_segment = message.chain_segment
              observed_balance = balance_at(consumer_segment, READ(message.sender, "head_hash"), session_id)
            )
