schema_version: 3
name: rental
title: One rental among ten nodes
description: ""
seed: 1
replications: 2
confidence: 0.95
duration: 30 min
warm_up: 0 s
kernel:
  queue: wheel
network:
  preset: omerta
  nodes: 10
  contention: none
  loss: "off"
  overlay:
    type: complete
  links: []
workload:
  type: sessions
  version: 3
  roles:
    consumers: all
    providers: all
    witnesses: all
    acquaintances: 16
    providers_known: 3
    communities: []
    shuffled_up_to: 100000
  balance: 100 cr
  age: 120 d
  sessions: 1
  arrivals: poisson
  interval: 1 s
  amount: 10 cr
  hourly_rate: 1 cr
  locks: []
  until: settlement
  session_duration: 10 min
  signer: simulation
  faulty: []
  check_one_in: 1
  engine: fast
  trace: bytes
  knowledge: given
  openings_give_way: true
  delivery: repeated
  per_day: 0
  days: 30
  daily_model: false
  metered:
    dealt: 20 cr
    strangers:
      fraction: 0
    lock_duration: 2 h
    grace: 14 d
    joins: []
    office_hours: []
    with_witnesses:
      fraction: 0
    witnesses_known_for: 1 d
    laptops:
      fraction: 0
    awake_hours: 8
    companions: 3
    from: 0 s
    without: []
    required_properties: []
    gossip: statements
faults: []
expect: []
figures: []
variants: []
report:
  notes: []
  lead: []
  charts: []
