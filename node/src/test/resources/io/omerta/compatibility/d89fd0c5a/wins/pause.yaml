schema_version: 2
name: regression
title: Use a VM for more than a minute without paying
replications: 1
network: {preset: omerta, nodes: 3, loss: off}
workload:
  type: plan
  moves:
    - {type: rent, at: 0 s, name: vm, by: thief, to: node_0, amount: 5 cr, grace: true}
  challenge:
    challenge_version: 1
    name: unpaid-vm
    title: Use a VM for more than a minute without paying
    world:
      nodes: 2
      balance: 200 cr
      hourly_rate: 6 cr
      trust: 20 cr
      grace_days: 14
      offline: []
      witnesses: false
      meters: []
    means:
      accounts:
        - name: thief
          money: 31 cr
          trust: 0 ucr
      moves: [rent, withhold, claim, wait]
      max_moves: 6
      max_identities: 4
      horizon: 1 h
      max_amount: 60 cr
    bound:
      loss: 0 ucr
      per_session: 110 mcr
      percent_of_served: 0
      trades: false
      if_traded: 0 ucr
      if_disputed: 0 ucr
      confirmed_by: half
    flaws: [pause, receipt-names-lock, offered-rate]
attack:
  id: R-ea385062
  attacker: the means of the challenge
  idea: The moves of the workload.
  defence: The rules of protocol v2.
  happened: [{metric: plan.moves, over: every, at_least: 1}]
  resisted: [{property: within-bound}]
  controls: [{variant: flawed, without: pause}]
variants:
  - {name: defended}
  - {name: flawed, set: {workload.without: [pause]}}
