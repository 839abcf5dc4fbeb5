schema_version: 2
name: regression
title: Cheat a server whose peers are offline at night
replications: 1
network: {preset: omerta, nodes: 6, loss: off}
workload:
  type: plan
  moves:
    - {type: rent, at: 0 s, name: lock1, by: thief, to: node_1, amount: 27 cr, for: 130 min, grace: false}
  challenge:
    challenge_version: 1
    name: night
    title: Cheat a server whose peers are offline at night
    world:
      nodes: 5
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      allowance: 0 ucr
      grace_days: 14
      offline:
        - node: 1
          from: 150 min
          until: 8 h
        - node: 2
          from: 30 min
          until: 10 h
        - node: 3
          from: 30 min
          until: 10 h
        - node: 4
          from: 30 min
          until: 10 h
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
      moves: [identity, lock, rent, claim, wait]
      max_moves: 12
      max_identities: 4
      horizon: 10 h
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
      trades: true
      if_traded: 12 cr
      if_disputed: 0 ucr
      confirmed_by: half
    flaws: [abstain, minimum-grace]
attack:
  id: R-21dfce91
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v2.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
  controls: [{variant: flawed, without: minimum-grace}]
variants:
  - {name: defended}
  - {name: flawed, set: {workload.without: [minimum-grace]}}
