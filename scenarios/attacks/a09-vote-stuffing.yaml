# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a09-vote-stuffing
title: One witness counts itself four times
replications: 100
attack:
  id: A9
  retired: >-
    Protocol v2 has no votes.
  attacker: one witness of five and the consumer, against the provider
  idea: |
    A consumer with 100 credits asks for a lock of 200. Four witnesses refuse. The fifth is its accomplice: it votes at
    once, makes a result of four copies of its own vote, and hands it to the consumer, which passes it on to the provider.
  defence: |
    A result counts distinct witnesses of the drawn cabal whose signatures over this very decision verify. The provider
    counts for itself before it signs.
  happened:
    - {id: result-is-made, metric: sessions.faulty.results, over: every, at_least: 1}
  resisted:
    - {id: nothing-is-served, metric: sessions.served, over: every, at_most: 0}
  controls:
    - {variant: votes-by-number, without: distinct-signers}
network: {preset: omerta, nodes: 15, loss: off}
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles: {consumers: [node_0], providers: [node_1], witnesses: [node_10, node_11, node_12, node_13, node_14]}
  parameters: {CANDIDATE_FLOOR: 5}
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 200 cr}
  faulty:
    - nodes: [node_0]
      behaviour: reckless-consumer
      changes:
        - transaction: "00"
          replace: RETURN LENGTH(DISTINCT(MAP(genuine, v => v.witness)))
          with: RETURN LENGTH(genuine)
        - transaction: "00"
          replace: AWAITING_RESULT -> FAILED on LOCK_RESULT_FOR_SIGNATURE when
          with: AWAITING_RESULT -> FAILED on LOCK_RESULT_FOR_SIGNATURE when false and
    - nodes: [node_10]
      behaviour: approving-witness
      changes:
        - transaction: "00"
          replace: auto when verdict == ACCEPT and COUNT(preliminaries, p => p.verdict == ACCEPT) >= QUORUM(LENGTH(witnesses))
          with: auto when verdict == ACCEPT
        - transaction: "00"
          replace: |
            until QUORUM(LENGTH(witnesses)) by witness
            on message.decision_hash
            where message.decision_hash == (IF message.vote == ACCEPT THEN HASH(accepted) ELSE HASH(rejected))
          with: |
            until 1 by witness
            on message.decision_hash
            where message.sender == peer_id
        - transaction: "00"
          replace: |
            auto when SIGNERS(votes, witnesses, ACCEPT, HASH(accepted)) >= QUORUM(LENGTH(witnesses)) (
                result = { decision accepted, votes FILTER(votes, v => v.vote == ACCEPT) }
          with: |
            auto when LENGTH(votes) == 1 (
                result = { decision accepted, votes [votes[0], votes[0], votes[0], votes[0]] }
variants:
  - name: defended
  - name: votes-by-number
    set:
      workload.changes:
        - transaction: "00"
          replace: RETURN LENGTH(DISTINCT(MAP(genuine, v => v.witness)))
          with: RETURN LENGTH(genuine)
