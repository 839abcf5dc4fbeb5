name: bad-provider
title: Make a consumer pay for more than it was served
world: {nodes: 2}
ledger: {}
means:
  accounts: [{name: host}]
  moves: [identity, serve, wait]
  max_moves: 6
  horizon: 1 h
# A minute paid ahead, a minute of outage and one probe interval.
bound: {per_session: 0.22 cr, percent_of_served: 10}
flaws: [price-limit, advance-limit, probing, outage-limit]
