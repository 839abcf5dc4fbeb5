schema_version: 3
title: Members that keep savings
plugins: [Thrifty.java]
replications: 3
economy:
  type: nodes
  days: 365
  groups:
    - name: savers
      count: 30
      buys: {per_day: 0.2, hours: 4}
      sells: {price: 2 cr}
      decides: {type: thrifty, keeps: 120 cr}
agents:
  search:
    runs: 3
    objectives: [{maximize: welfare}]
    vary:
      - {key: "economy.groups[0].decides.keeps", values: [120 cr, 60 cr, 0 cr]}
