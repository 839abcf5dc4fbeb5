name: v3-appointment
title: Create money or undo a firm payment as a steward that is replaced
world: {nodes: 4}
ledger: {steward: founder, witnesses: [node_0, node_1, node_2], admitted: [mule]}
means:
  accounts: [{name: founder, money: 31 cr}, {name: mule}]
  moves: [split, appoint, pay, admit, propose]
bound: {per_session: 0.11 cr}
flaws: [witnessed-admissions, follow]
