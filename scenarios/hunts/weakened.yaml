# yaml-language-server: $schema=../scenario.schema.json
schema_version: 1
name: weakened
title: Fuzzing protocol v1 with one of ten rules removed
description: |
  Each variant removes one protocol rule. In ordinary runs, sessions are still locked, attested and paid. "omerta hunt"
  searches for an exploit. In the last variant, with all rules, it should find only the known weaknesses of protocol v1
  in scenarios/docs/guarantees.md.
replications: 3
network: {preset: omerta, nodes: 12, loss: off}
workload:
  type: sessions
  until: lock
  sessions: 3
  interval: 5 s
  amount: 20 cr
variants:
  # A lock needs a quorum. Without this rule, authorized-lock is violated.
  - name: any-quorum
    set:
      workload.changes:
        - transaction: "00"
          replace: "SIGNERS(result.votes, decision.witnesses, verdict, HASH(decision)) >= QUORUM(LENGTH(decision.witnesses))"
          with: "SIGNERS(result.votes, decision.witnesses, verdict, HASH(decision)) >= 1"
  # Votes count by signer. Without this rule, authorized-lock is violated.
  - name: repeated-votes
    set:
      workload.changes:
        - transaction: "00"
          replace: "and SIGNED_BY(v, v.witness) ) RETURN LENGTH(DISTINCT(MAP(genuine, v => v.witness)))"
          with: "and SIGNED_BY(v, v.witness) ) RETURN LENGTH(genuine)"
  # Votes are signed. Without this rule, authorized-lock is violated.
  - name: unsigned-votes
    set:
      workload.changes:
        - transaction: "00"
          replace: "and SIGNED_BY(v, v.witness) ) RETURN LENGTH(DISTINCT(MAP(genuine, v => v.witness)))"
          with: ") RETURN LENGTH(DISTINCT(MAP(genuine, v => v.witness)))"
  # Funds are reserved only once. Without this rule, reservation-limit is violated.
  - name: no-reservations
    set:
      workload.changes:
        - transaction: "00"
          replace: "reserved = reserved_elsewhere(consumer_segment, intent.consumer_chain_head, session_id)"
          with: "reserved = 0"
  # The provider signs the lock. Without this rule, authorized-lock is violated.
  - name: unsigned-acknowledgement
    set:
      workload.changes:
        - transaction: "00"
          replace: 'when message.sender == provider and VERIFY(provider, message.provider_signature, "lock", lock_hash)'
          with: "when message.sender == provider"
  # The consumer's wait has a timeout. Without this rule, ends-in-time is violated.
  - name: endless-acknowledgement
    set:
      workload.changes:
        - transaction: "00"
          replace: |
            AWAITING_ACKNOWLEDGEMENT -> RELEASING on timeout(ACKNOWLEDGEMENT_TIMEOUT) (
                reject_reason = "the provider did not acknowledge"
                release_attempts = 1
                BROADCAST(witnesses, LOCK_RELEASED)
                SEND(provider, LOCK_RELEASED)
            )
          with: "# nobody waits in vain"
  # A witness's wait has a timeout. Without this rule, ends-in-time is violated.
  - name: endless-promise
    set:
      workload.changes:
        - transaction: "00"
          replace: |
            AWAITING_FINAL -> RELEASING on timeout(LOCK_EXPIRY) (
                SEND(consumer, LOCK_RELEASE_VOTE { witness peer_id })
            )
          with: "# whoever promises hears how it ended"
  # A release needs a quorum. Without this rule, declared-invariants is violated.
  - name: release-by-one
    set:
      workload.until: settlement
      workload.changes:
        - transaction: "00"
          replace: "RELEASING -> RELEASED collect LOCK_RELEASE_VOTE from witnesses until QUORUM(LENGTH(witnesses)) by witness"
          with: "RELEASING -> RELEASED collect LOCK_RELEASE_VOTE from witnesses until 1 by witness"
  # Witnesses sign one settlement. Without this rule, one-result is violated.
  - name: any-settlement
    set:
      workload.until: settlement
      workload.changes:
        - transaction: "02"
          replace: "s => s.session_id == session_id and s.settlement_hash == settlement_hash and"
          with: "s => s.session_id == session_id and"
  # A witness records a settlement once. Without this rule, settled-once is violated.
  - name: settled-twice
    set:
      workload.until: settlement
      workload.changes:
        - transaction: "02"
          replace: "CLOSED -> CLOSED on PROVIDER_CLAIM when message.sender == provider ("
          with: "CLOSED -> CLOSED on PROVIDER_CLAIM when message.sender == provider ( APPEND(chain, SETTLEMENT_COMMITMENT)"
  - {name: all-rules, set: {workload.until: settlement}}
