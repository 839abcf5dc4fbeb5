# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: cloud-sweep
title: Effect of home providers on data centres and total surplus in 36 markets
description: |
  Three demand levels, three checkpoint intervals and four distributions of the value of compute, each with ten data
  centres, with and without twenty home providers. The prototype judged a market only by data centre profit, and found
  value creation in 6 of 36 and redistribution in the rest. Total surplus rises in nearly all of them. With idle capital
  charged, it falls where compute is plentiful and checkpoints are infrequent: home providers then take work from data
  centres whose capital is sunk, and lose some of that work.
replications: 30
economy:
  type: cloud-sweep
  machines: published-cloud
  hosts: published-cloud
  datacentres: 10
  homes: 20
  consumers: [6, 15, 30]
  checkpoint_hours: [0.1, 0.5, 1]
  hours: 150
figures:
  - {id: creation, label: markets called value creation, metric: cells.creation, published: 6, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: neutral, label: markets called neutral, metric: cells.neutral, published: 0, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: cannibalisation, label: markets called cannibalisation, metric: cells.cannibalisation, published: 30, tolerance: {absolute: 0}, verdict: arithmetic}
  # Thirty consumers: data centres are scarce.
  - {id: high-cost, label: "cost, scarce, uniform high values, paper", metric: cost.c30.h0.5.uniform-high, published: -10, tolerance: {absolute: 2}, verdict: contradicted}
  - {id: high-cost-program, label: "cost, scarce, uniform high values, program", metric: cost.c30.h0.5.uniform-high, published: -12.9, tolerance: {absolute: 2}}
  - {id: high-profit, label: "profit of data centres, scarce, uniform high values", metric: datacentre_profit.c30.h0.5.uniform-high, published: -3, tolerance: {absolute: 2}}
  - {id: high-hours, label: "useful hours, scarce, uniform high values", metric: hours.c30.h0.5.uniform-high, published: 205.4, tolerance: {absolute: 2}}
  - {id: frequent-hours, label: "useful hours, scarce, uniform high values, checkpoints each 0.1 h", metric: hours.c30.h0.1.uniform-high, published: 211.7, tolerance: {absolute: 2}}
  - {id: rare-hours, label: "useful hours, scarce, uniform high values, checkpoints each hour", metric: hours.c30.h1.uniform-high, published: 199.3, tolerance: {absolute: 2}}
  - {id: low-cost, label: "cost, scarce, uniform low values", metric: cost.c30.h0.5.uniform-low, published: -9.2, tolerance: {absolute: 3}}
  - {id: low-profit, label: "profit of data centres, scarce, uniform low values", metric: datacentre_profit.c30.h0.5.uniform-low, published: 0.1, tolerance: {absolute: 2}, verdict: arithmetic}
  - {id: low-hours, label: "useful hours, scarce, uniform low values", metric: hours.c30.h0.5.uniform-low, published: 201, tolerance: {absolute: 2}}
  - {id: mixed-cost, label: "cost, scarce, mixed values", metric: cost.c30.h0.5.mixed, published: -52, tolerance: {absolute: 2}}
  - {id: mixed-profit, label: "profit of data centres, scarce, mixed values, paper", metric: datacentre_profit.c30.h0.5.mixed, published: -66, tolerance: {absolute: 2}, verdict: contradicted}
  - {id: mixed-profit-program, label: "profit of data centres, scarce, mixed values, program", metric: datacentre_profit.c30.h0.5.mixed, published: -64.9, tolerance: {absolute: 3}}
  - {id: mixed-hours, label: "useful hours, scarce, mixed values", metric: hours.c30.h0.5.mixed, published: 200, tolerance: {absolute: 2}}
  - {id: wide-profit, label: "profit of data centres, scarce, wide values", metric: datacentre_profit.c30.h0.5.wide, published: -83, tolerance: {absolute: 2}}
  # Fifteen: demand about equals supply.
  - {id: balanced-cost, label: "cost, balanced, mixed values", metric: cost.c15.h0.5.mixed, published: -91.1, tolerance: {absolute: 2.2}}
  - {id: balanced-hours, label: "useful hours, balanced, mixed values", metric: hours.c15.h0.5.mixed, published: 70, tolerance: {absolute: 2}}
  # Six: supply is plentiful.
  - {id: plentiful-cost, label: "cost, plentiful, mixed values", metric: cost.c6.h0.5.mixed, published: -84, tolerance: {absolute: 3}}
  - {id: plentiful-hours, label: "useful hours, plentiful, mixed values", metric: hours.c6.h0.5.mixed, published: -8, tolerance: {absolute: 3}}
expect:
  # Published as -100 % for both. A data centre is used occasionally, so replications can differ.
  - {id: balanced-profit, metric: datacentre_profit.c15.h0.5.mixed, equals: -100, tolerance: {absolute: 2}}
  - {id: plentiful-profit, metric: datacentre_profit.c6.h0.5.mixed, equals: -100, tolerance: {absolute: 3}}
  - {id: surplus-rises, metric: cells.surplus, at_least: 34}
  - {id: not-everywhere, metric: cells.surplus_all, at_most: 32}
  - {id: plentiful-surplus, metric: surplus.c6.h0.5.mixed, at_least: 16}
  - {id: plentiful-surplus-rare, metric: surplus_all.c6.h1.mixed, at_most: -10}
