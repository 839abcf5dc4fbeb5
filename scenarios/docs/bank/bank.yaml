schema_version: 3
title: A bank queue with three or four tellers
plugins: [Bank.java]
replications: 20
warm_up: 10 h
duration: 110 h
economy: {type: bank, tellers: 3}
expect:
  # Erlang C: 1.0787 service times
  - {metric: tellers.wait, equals: 64.72 s, tolerance: {standard_errors: 3}}
sweep:
  axes: [{key: economy.tellers, values: [3, 4, 5]}]
  metrics: [tellers.wait, tellers.busy]
