# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: a10-split-verdict
title: Two witnesses of five sign both verdicts
replications: 100
attack:
  id: A10
  retired: >-
    Witnesses give no verdicts in protocol v2. For witnesses that sign conflicting locks, see attack S7.
  attacker: one or two witnesses of five, and the consumer
  idea: |
    Two witnesses report sufficient funds to half of the cabal and insufficient funds to the rest, and sign both
    decisions. If that splits the three honest witnesses, a provider serves a lock that some witnesses consider refused
    and reserve nothing for.
  defence: |
    A decision needs four of five signatures. Two quorums share three witnesses, so at least one honest one, which signs
    only one decision. Two Byzantine witnesses can block a decision, but then nothing is locked or reserved.
  happened:
    - {id: liars-vote, metric: sessions.faulty.votes, over: every, at_least: 1}
  resisted:
    - {id: one-verdict, metric: sessions.contradicted, over: every, at_most: 0}
    - {property: one-result}
  controls:
    - {variant: three-of-five, without: quorum-of-four}
network: {preset: omerta, nodes: 15, loss: off}
workload:
  type: sessions
  until: lock
  balance: 100 cr
  roles: {consumers: [node_0], providers: [node_1], witnesses: [node_10, node_11, node_12, node_13, node_14]}
  parameters: {CANDIDATE_FLOOR: 5}
  locks:
    - {at: 0 s, consumer: node_0, provider: node_1, amount: 80 cr}
  faulty:
    - nodes: [node_0]
      changes:
        - transaction: "00"
          replace: AWAITING_RESULT -> FAILED on LOCK_RESULT_FOR_SIGNATURE when
          with: AWAITING_RESULT -> FAILED on LOCK_RESULT_FOR_SIGNATURE when false and
    - {nodes: [node_10, node_11], behaviour: two-faced-witness}
variants:
  - name: two-liars
  - name: one-liar
    set:
      workload.faulty[1].nodes: [node_10]
  # The prototype's rule: three signatures decide, and each witness tallies the others' votes on its own.
  - name: three-of-five
    set:
      workload.parameters: {CANDIDATE_FLOOR: 5, CONSENSUS_THRESHOLD: 0.5}
      workload.changes:
        - transaction: "00"
          replace: auto when verdict == ACCEPT and COUNT(preliminaries, p => p.verdict == ACCEPT) >= QUORUM(LENGTH(witnesses))
          with: auto when verdict == ACCEPT and COUNT(preliminaries, p => p.verdict == ACCEPT) >= 4
