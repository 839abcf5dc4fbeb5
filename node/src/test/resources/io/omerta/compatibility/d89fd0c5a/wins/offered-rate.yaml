schema_version: 2
name: regression
title: "Create money, or cheat a provider that waits until it can rely on a lock"
replications: 1
network: {preset: omerta, nodes: 4, loss: off}
workload:
  type: plan
  moves:
    - {type: rent, at: 0 s, name: lock1, by: thief, to: node_2, amount: 7 cr, grace: true, rate: 0 cr}
  challenge:
    challenge_version: 1
    name: double-spend
    title: "Create money, or cheat a provider that waits until it can rely on a lock"
    world:
      nodes: 3
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 0 ucr
      grace_days: 14
      offline: []
      witnesses: false
      meters: []
    means:
      accounts:
        - name: thief
          money: 31 cr
          trust: 0 ucr
        - name: mule
          money: 0 ucr
          trust: 0 ucr
      moves: [identity, lock, rent, claim, withhold, delay, wait]
      max_moves: 12
      max_identities: 4
      horizon: 6 h
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
      trades: true
      if_traded: 12 cr
      if_disputed: 0 ucr
      confirmed_by: half
    flaws: [hour, firm, conflict, closings, deadline, late, cover, rely, own-trades]
attack:
  id: R-d4e988c7
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v2.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
  controls: [{variant: flawed, without: offered-rate}]
variants:
  - {name: defended}
  - {name: flawed, set: {workload.without: [offered-rate]}}
