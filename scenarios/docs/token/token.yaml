schema_version: 3
title: Token passing with regeneration after a timeout
plugins: [Token.java]
replications: 5
duration: 5 min
network: {preset: omerta, nodes: 20, loss: off}
workload: {type: token, patience: 5 s}
faults:
  - {type: crash, at: 10 s, nodes: {count: 4}}
expect:
  - {metric: token.silence, over: every, at_most: 30 s}
sweep:
  axes:
    - {key: workload.patience, from: 1 s, to: 100 s, steps: 3, scale: log}
  metrics: [token.silence, token.steps]
