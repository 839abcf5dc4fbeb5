schema_version: 3
name: {{name}}
title: Twelve admitted providers attack a market of 30 members
replications: 3
economy:
  type: nodes
  days: 730
  details: [attackers-everywhere]
  groups:
    - name: members
      count: 30
      buys: {per_day: 0.1, hours: 4}
      sells: {price: 2 cr}
      decides: {type: node}
    - name: insiders
      count: 12
      sells: {price: 2 cr, machines: 4}
      decides:
        type: program
        command: [python3, trader.py]
        # files: [lib/, data.csv]    # other modules and data that trader.py reads
        settings: {patience_days: 360}
        attacker: true
