# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: market-inputs
title: Sensitivity of the market to its input data
description: |
  The order-book market with other inputs: task values from the prototype's economic analysis instead of its paper; host
  availability of scarce and of plentiful cloud spot instances, or from the prototype's cloud study; and GPU prices of
  June 2026. Each data file names its source.
replications: 30
economy:
  type: compute-market
  days: 56
variants:
  - {name: paper, set: {economy.tasks: paper}}
  - {name: economic-analysis, set: {economy.tasks: economic-analysis}}
  - {name: hosts-of-the-study, set: {economy.hosts: published-cloud}}
  - {name: spot-scarce, set: {economy.hosts: spot-scarce}}
  - {name: spot-plentiful, set: {economy.hosts: spot-plentiful}}
  - {name: rented-gpus, set: {economy.machines: gpu-rental-2026}}
