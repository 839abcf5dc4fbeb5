schema_version: 3
economy:
  type: nodes
  days: 30
  groups:
    - {name: members, count: 9, balance: 160 cr, grows_to: 20, buys: {per_day: 0.3, hours: 4}, sells: {price: 2 cr}}
