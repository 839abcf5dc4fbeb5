# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: trust-attacks
title: Eight attacks on a connected economy, each also with a defence off
description: |
  Attackers have the same capacity as honest members. An attack's return is the gain of all their identities, in outside
  money, minus that of honest use with the same random numbers. Harm is honest providers' lost earnings plus consumers'
  wasted payments. Charts show how the return depends on the honest period before an exit scam, the number of identities
  and the number of accusers.

  Most of an attacker's loss is a fine, paid from a surety where its trust does not cover the damage. An attacker that
  leaves may have posted none, so each attack also runs with fines forgiven, which isolates the loss of trust.

  Each attack also runs with its defence off, where it succeeds. The break-even time of an exit scam is reported without
  a verdict: after a long enough honest period it always pays.
replications: 10
economy:
  type: society
  script: exit-scam
  days: 990
  policy: none
  rules: connected
  money: {mint_factor: 0.002, opening_stock: 1000}
  levers: {payment_k: 1, transfer_k: 0.001}
  against: honest-use
variants:
  - {name: exit-scam, set: {economy.days: 1470}}
  - {name: exit-scam-forgiven, set: {economy.days: 1470, economy.rules: {base: connected, liability: forgiven}}}
  - {name: exit-scam-open, set: {economy.days: 1470, economy.trust.failure_penalty: 0}}
  - {name: whitewashing, set: {economy.script: whitewashing}}
  - {name: whitewashing-forgiven, set: {economy.script: whitewashing, economy.rules: {base: connected, liability: forgiven}}}
  - {name: whitewashing-open, set: {economy.script: whitewashing, economy.trust.failure_penalty: 0}}
  - {name: rotation, set: {economy.script: identity-rotation}}
  - {name: rotation-forgiven, set: {economy.script: identity-rotation, economy.rules: {base: connected, liability: forgiven}}}
  - {name: rotation-open, set: {economy.script: identity-rotation, economy.trust.failure_penalty: 0}}
  - {name: laundering, set: {economy.script: laundering}}
  - {name: laundering-forgiven, set: {economy.script: laundering, economy.rules: {base: connected, liability: forgiven}}}
  - {name: laundering-open, set: {economy.script: laundering, economy.trust.failure_penalty: 0}}
  - {name: arbitrage, set: {economy.script: trust-arbitrage}}
  - {name: arbitrage-forgiven, set: {economy.script: trust-arbitrage, economy.rules: {base: connected, liability: forgiven}}}
  - {name: arbitrage-shared, set: {economy.script: trust-arbitrage, economy.rules: {base: connected, views: shared}}}
  - {name: arbitrage-open, set: {economy.script: trust-arbitrage, economy.rules: {base: connected, views: shared}, economy.trust.failure_penalty: 0}}
  - {name: slander, set: {economy.script: slander}}
  - {name: slander-open, set: {economy.script: slander, economy.rules: {base: connected, testimony: adds-up}}}
  - {name: splitting, set: {economy.script: identity-splitting}}
  - {name: splitting-forgiven, set: {economy.script: identity-splitting, economy.rules: {base: connected, liability: forgiven}}}
  - {name: splitting-open, set: {economy.script: identity-splitting, economy.rules: {base: connected, testimony: adds-up}}}
  - {name: scapegoat, set: {economy.script: scapegoat}}
  - {name: scapegoat-open, set: {economy.script: scapegoat, economy.rules: {base: connected, liability: forgiven}}}
expect:
  - {id: exit-scam-breaks-even-late, variant: exit-scam, metric: attack.unprofitable_until, at_least: 600}
  - {id: exit-scam-pays-at-once, variant: exit-scam-open, metric: attack.break_even, at_most: 60}
  - {id: new-names-lose, variant: whitewashing, metric: attack.dose.largest, at_most: 0}
  - {id: new-names-lose-without-surety, variant: whitewashing-forgiven, metric: attack.dose.largest, at_most: 0}
  - {id: new-names-gain, variant: whitewashing-open, metric: attack.dose.largest, at_least: 0}
  - {id: rotation-loses, variant: rotation, metric: attack.dose.largest, at_most: 0}
  - {id: rotation-loses-without-surety, variant: rotation-forgiven, metric: attack.dose.largest, at_most: 0}
  - {id: rotation-gains, variant: rotation-open, metric: attack.dose.largest, at_least: 0}
  - {id: laundering-loses, variant: laundering, metric: attack.dose.largest, at_most: 0}
  - {id: laundering-loses-without-surety, variant: laundering-forgiven, metric: attack.dose.largest, at_most: 0}
  - {id: laundering-gains, variant: laundering-open, metric: attack.dose.largest, at_least: 0}
  - {id: arbitrage-loses, variant: arbitrage, metric: attack.return, at_most: 0}
  - {id: arbitrage-loses-without-surety, variant: arbitrage-forgiven, metric: attack.return, at_most: 0}
  - {id: arbitrage-gains, variant: arbitrage-open, metric: attack.return, at_least: 0}
  - {id: accusers-do-not-add-up, variant: slander, metric: attack.dose.gain, at_most: 0}
  - {id: accusers-add-up, variant: slander-open, metric: attack.dose.gain, at_least: 0.05}
  - {id: splitting-loses, variant: splitting, metric: attack.dose.largest, at_most: 0}
  - {id: splitting-gains, variant: splitting-open, metric: attack.dose.largest, at_least: 0}
  - {id: scapegoats-cost, variant: scapegoat, metric: attack.dose.gain, at_most: 0}
