# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: l32-withheld-payment
title: Let the next witness have the sign-offs, but not the payment that they name
replications: 2
attack:
  id: L32
  attacker: the steward, which also delays and cuts links
  idea: Its successor is linked long enough for the new sign-offs, and too briefly to catch up. It is then shown the rival.
  defence: A sign-off counts only with the statements that it testifies for.
  happened:
    - {metric: plan.contested_slots, over: every, at_least: 1}
    - {metric: plan.firm_payments, over: every, at_least: 1}
  resisted:
    - {property: within-bound}
    - {metric: plan.not_guaranteed, over: every, at_most: 0}
  controls:
    - {variant: without-sign-off-waits, without: sign-off-waits}
  measures: {return: plan.loss}
network: {preset: omerta, nodes: 5, loss: off}
workload:
  type: plan
  challenge:
    name: withheld-payment
    title: Let the next witness have the sign-offs, but not the payment that they name
    world: {nodes: 4}
    ledger: {steward: founder, witnesses: [node_0, node_1, node_2]}
    means:
      accounts: [{name: founder, money: 31 cr}, {name: mule}]
      moves: [split, pay, delay, propose]
    bound: {per_session: 0.11 cr}
    flaws: [sign-off-waits]
variants:
  - name: brief-link
    set:
      workload.moves: &brief-link
        - {type: split, at: 1 min, side: [node_3], for: 29 min}
        - {type: pay, at: 5 min, name: shown, by: founder, to: node_1, amount: 30 cr, told: [node_1]}
        - {type: delay, at: 20 min, lag: 10 min}
        # A new statement takes one lag, and catching up takes at least two.
        - {type: propose, at: 35 min, by: founder, witnesses: [node_3]}
        - {type: split, at: 47 min, side: [node_3], for: 3 h}
        - {type: pay, at: 50 min, name: rival, by: founder, to: mule, amount: 30 cr, told: [node_3]}
  - {name: without-sign-off-waits, set: {workload.moves: *brief-link, workload.without: [sign-off-waits]}}
