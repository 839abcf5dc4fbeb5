schema_version: 3
title: A token that wanders
plugins: [Token.java]
replications: 5
duration: 1 min
network: {preset: omerta, nodes: 20, loss: off}
workload: {type: token, hold: 100 ms}
expect:
  - {metric: token.silence, over: every, at_most: 10 s}
sweep:
  axes:
    - {key: workload.hold, values: [10 ms, 100 ms, 1 s]}
  metrics: [token.steps]
