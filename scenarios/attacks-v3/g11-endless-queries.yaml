# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: g11-endless-queries
title: A peer makes a query or an audit go on for ever
description: |
  The owner of node_0 asks node_1 for an account's entries, and compares ledgers with it. One of the two has a changed program.
replications: 1
duration: 4 min
attack:
  id: G11
  attacker: the asking or the answering peer
  idea: Each request makes a node read its ledger, and each page makes it ask for the next.
  defence: A query has at most 256 pages, an audit six answers, and a peer may begin ten audits a minute.
  happened:
    - {metric: agents.commands, over: every, at_least: 2}
  resisted:
    - {id: bounded-work, metric: sessions.steps, over: every, at_most: 280}
  controls:
    - {variant: any-number-of-pages, without: page-limit}
network: {preset: omerta, nodes: 3, loss: off}
workload: {type: sessions, sessions: 0}
agents:
  members:
    - name: asker
      nodes: [node_0]
      decides:
        type: scripted
        steps:
          - {do: query, with: {source: node_1, account: node_2}}
          - {do: audit, with: {holder: node_1, account: node_2}, times: 15}
      may: {actions: [query, audit]}
      turns: {first: 1 min, every: 1 s, count: 2}
variants:
  - name: endless-answers
    set: &answers
      workload.faulty:
        - nodes: [node_1]
          changes: [{transaction: "03@3", replace: "page entries_after(account, after, ENTRIES_MAX)", with: "page { last HASH(after), statements [] }"},
                    {transaction: "03@3", replace: "== requester and pages < PAGES_MAX", with: "== requester"}]
  - name: endless-requests
    set:
      workload.faulty:
        - nodes: [node_0]
          changes:
            - {transaction: "03@3", replace: FETCHING -> COMPLETE on ENTRIES, with: FETCHING -> READING on ENTRIES when after == message.after FETCHING -> COMPLETE on ENTRIES}
            - {transaction: "04@3", replace: ASKING -> FETCHING on LEDGER, with: "ASKING -> ASKING on LEDGER when tries < 20 ( tries = tries + 1 SEND(holder, LEDGER_REQUEST) ) ASKING -> FETCHING on LEDGER"}
      workload.parameters.PAGES_MAX: 20
  - name: repeated-pages    # as after a repeated request; and a statement that the auditor's ledger cannot take at once
    set:
      workload.parameters.PAGES_MAX: 20
      workload.faulty:
        - nodes: [node_1]
          changes:
            - transaction: "03@3"
              replace: SEND(requester, ENTRIES { page entries_after(account, after, ENTRIES_MAX) })
              with: |
                SEND(requester, ENTRIES { page { last HASH(after), statements [] } })
                SEND(requester, ENTRIES { page { last HASH(after), statements [] } })
            - {transaction: "04@3", replace: statements = statements_against(message.account), with: "statements = [message.salt]"}
  - name: foreign-sessions    # which the asker has not shown to be its own
    set:
      workload.faulty:
        - nodes: [node_0]
          changes:
            - {transaction: "03@3", replace: "store salt, source, account", with: "store source, account salt = RANDOM_BYTES(32)"}
            - {transaction: "04@3", replace: "store salt, holder, account tries = 0 SEND(holder, LEDGER_REQUEST)", with: "store holder, account salt = RANDOM_BYTES(32) tries = 0"}
  - name: fifteen-audits
    set:
      agents.members[0].turns.count: 16
  - name: any-number-of-pages
    set:
      <<: *answers
      workload.changes: [{transaction: "03@3", replace: auto when pages < PAGES_MAX, with: auto when pages < 2 * PAGES_MAX}]
expect:
  - {id: every-page-is-read, variant: endless-answers, metric: sessions.steps, over: every, at_least: 256}
  - {id: the-last-have-to-ask-again, variant: fifteen-audits, metric: sessions.timeouts, over: every, at_least: 20}
  - {id: few-answers, variant: endless-requests, metric: sessions.steps, over: every, at_most: 39}
  - {id: each-page-once, variant: repeated-pages, metric: sessions.steps, over: every, at_least: 40}
  - {id: the-auditor-waits, variant: repeated-pages, metric: sessions.timeouts, over: every, at_least: 1}
  - {id: no-answers, variant: foreign-sessions, metric: sessions.steps, over: every, at_most: 0}
