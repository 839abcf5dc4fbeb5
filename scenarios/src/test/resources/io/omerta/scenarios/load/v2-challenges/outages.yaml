name: outages
title: Make a consumer pay for outages, over several renewals
world: {nodes: 2}
means:
  accounts: [{name: host}]
  moves: [serve, extend, stall, wait]
  horizon: 2 h
# A minute paid ahead, a minute of outage and one probe interval.
bound: {per_session: 0.22 cr, percent_of_served: 10}
