# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: geo-satellite
title: A network with geostationary satellite links
description: |
  Half of the nodes reach the network through geostationary satellites (600 ms more each way at each end, 5 Mbit/s up,
  2 % loss), a quarter through low-orbit satellites, a quarter through fibre. Each sends a message of 20 kB to a random
  peer every two seconds on average; messages queue for the links.
replications: 10
duration: "5 min"
warm_up: "10 s"
network:
  preset: omerta
  nodes: 200
  connections: {satellite_geo: 0.5, satellite_leo: 0.25, fiber: 0.25}
  contention: queues
workload:
  type: ping
  interval: "2 s"
  size: "20 kB"
expect:
  - {id: slow, metric: ping.delay_p50, at_least: 600, at_most: 1500}
  - {id: lossy, metric: ping.delivered, at_least: 0.97, at_most: 0.995}
