name: meters
title: Overcharge a consumer as its provider, with two of its five meters
world:
  nodes: 4
  meters: [node_1, node_2, node_3, ally-1, ally-2]
ledger: {}
means:
  accounts: [{name: host}, {name: ally-1, trust: 5 cr}, {name: ally-2, trust: 5 cr}]
  moves: [serve, answer, wait]
  max_moves: 6
  horizon: 1 h
bound: {per_session: 0.22 cr, percent_of_served: 10}
