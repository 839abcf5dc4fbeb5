challenge: "unpaid-vm"
attempts: 20
hidden: {flaws: [offered-rate]}
proof: |-
  [{"type":"rent","at":"0 s","name":"lock1","by":"thief","to":"node_1","amount":"30 cr","grace":true,"rate":"0 cr"}]
