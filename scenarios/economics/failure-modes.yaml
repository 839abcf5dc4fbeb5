# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: failure-modes
title: Nine attacks on trust scores, compared by one measure
description: |
  The prototype judged each attack by its own rule: 5 of 5 successes for the long con although it lost coins, 4 of 5 for
  slow degradation, and 0 of 5 for the others. Those rules and the trade sizes are undocumented, so success "by the
  attack's own rule" is an interpretation, and profits are not comparable with the published ones. The common measure is
  the return beyond honest use of the same computer, and the harm to honest parties. By that measure slow degradation
  always pays, and praise by idle identities pays only where age adds trust.
replications: 30
economy:
  type: failure-modes
variants:
  - {name: age-adds, set: {economy.age: adds}}
  - {name: age-derates, set: {economy.age: derates}}
expect:
  - {id: long-con, variant: age-adds, metric: success.published.long-con, at_least: 95}
  - {id: slow-degradation, variant: age-adds, metric: success.published.slow-degradation, at_least: 80}
  - {id: reputation-laundering, variant: age-adds, metric: success.published.reputation-laundering, at_most: 10}
  - {id: character-assassination, variant: age-adds, metric: success.published.character-assassination, at_most: 10}
  - {id: authority-capture, variant: age-adds, metric: success.published.authority-capture, at_most: 10}
  - {id: sockpuppets, variant: age-adds, metric: success.published.sockpuppets, at_most: 10}
  - {id: trust-arbitrage, variant: age-adds, metric: success.published.trust-arbitrage, at_most: 10}
  - {id: redemption, variant: age-adds, metric: success.published.redemption, at_most: 10}
  - {id: manufactured-crisis, variant: age-adds, metric: success.published.manufactured-crisis, at_most: 10}
  - {id: degradation-pays, variant: age-adds, metric: success.return.slow-degradation, at_least: 95}
  - {id: praise-by-age, variant: age-adds, metric: return.sockpuppets, at_least: 10}
  - {id: praise-without-age, variant: age-derates, metric: return.sockpuppets, over: every, equals: 0, tolerance: {absolute: 0.000001}}
