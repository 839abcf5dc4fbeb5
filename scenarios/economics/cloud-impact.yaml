# yaml-language-server: $schema=../scenario.schema.json
schema_version: 3
name: cloud-impact
title: Effect of home providers on data centres in four of the prototype's markets
description: |
  Each variant runs the same consumers with and without home providers. Where the prototype published different values
  for a figure, both are given. Three published claims do not hold. Data centres that keep their prices are affected:
  they stand idle. The published mean profit omits idle data centres; datacentre_profit_all charges their capital. The
  figures in the mathematical documentation come from a different program.
replications: 30
economy:
  type: cloud-impact
  machines: published-cloud
  hosts: published-cloud
  datacentres: 10
  homes: 20
  consumers: 30
  values: mixed
  checkpoint_hours: 0.5
  hours: 200
  datacentre_floor: never
variants:
  - {name: scarce, set: {economy.consumers: 30}}
  - {name: sufficient, set: {economy.datacentres: 30, economy.consumers: 20}}
  - {name: plentiful, set: {economy.datacentres: 40, economy.homes: 30, economy.consumers: 15}}
  - {name: price-setting, set: {economy.datacentre_floor: always, economy.consumers: 20}}
figures:
  - {id: scarce-cost-alone, variant: scarce, label: "cost of a useful hour, data centres alone", metric: cost.alone, published: 1.93, tolerance: {relative: 0.03}}
  - {id: scarce-cost-mixed, variant: scarce, label: "cost of a useful hour, with home providers", metric: cost.mixed, published: 0.96, tolerance: {relative: 0.03}}
  - {id: scarce-hours-alone, variant: scarce, label: "useful hours, data centres alone", metric: hours.alone, published: 1600, tolerance: {relative: 0.03}}
  - {id: scarce-hours-mixed, variant: scarce, label: "useful hours, with home providers", metric: hours.mixed, published: 4800, tolerance: {relative: 0.03}}
  - {id: scarce-served-alone, variant: scarce, label: "consumers served, data centres alone", metric: served.alone, published: 10, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: scarce-served-mixed, variant: scarce, label: "consumers served, with home providers", metric: served.mixed, published: 30, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: scarce-profit-alone, variant: scarce, label: "profit of data centres, alone", metric: datacentre_profit.alone, published: 1.43, tolerance: {relative: 0.03}}
  - {id: scarce-profit-mixed, variant: scarce, label: "profit of data centres, with home providers", metric: datacentre_profit.mixed, published: 0.50, tolerance: {relative: 0.1}}
  - {id: scarce-home-profit, variant: scarce, label: profit of home providers, metric: home_profit, published: 0.82, tolerance: {relative: 0.05}}
  - {id: sufficient-cost-alone, variant: sufficient, label: "cost of a useful hour, data centres alone", metric: cost.alone, published: 0.560, tolerance: {relative: 0.03}}
  - {id: sufficient-cost-mixed, variant: sufficient, label: "cost of a useful hour, with home providers", metric: cost.mixed, published: 0.489, tolerance: {relative: 0.035}}
  - {id: sufficient-hours-alone, variant: sufficient, label: "useful hours, data centres alone", metric: hours.alone, published: 3978, tolerance: {relative: 0.03}}
  - {id: sufficient-hours-mixed, variant: sufficient, label: "useful hours, with home providers", metric: hours.mixed, published: 3764, tolerance: {relative: 0.03}}
  - {id: sufficient-profit-alone, variant: sufficient, label: "profit of data centres, alone", metric: datacentre_profit.alone, published: 0.06, tolerance: {absolute: 0.005}}
  - {id: plentiful-cost-alone, variant: plentiful, label: "cost of a useful hour, data centres alone", metric: cost.alone, published: 0.55, tolerance: {relative: 0.03}}
  - {id: plentiful-cost-mixed, variant: plentiful, label: "cost of a useful hour, with home providers, documents", metric: cost.mixed, published: 0.09, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: plentiful-cost-program, variant: plentiful, label: "cost of a useful hour, with home providers, program", metric: cost.mixed, published: 0.113, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: plentiful-hours-alone, variant: plentiful, label: "useful hours, data centres alone", metric: hours.alone, published: 2988, tolerance: {relative: 0.03}}
  - {id: plentiful-hours-mixed, variant: plentiful, label: "useful hours, with home providers", metric: hours.mixed, published: 2737, tolerance: {relative: 0.03}}
  - {id: price-setting-profit, variant: price-setting, label: "profit of data centres that hold out, called unchanged", metric: datacentre_profit.mixed, published: 1.46, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: price-setting-served, variant: price-setting, label: "consumers served, data centres holding out", metric: served.mixed, published: 20, tolerance: {absolute: 0}, verdict: arithmetic}
  - {id: documented-cost-alone, variant: scarce, label: "documented cost of a useful hour, data centres alone", metric: cost.alone, published: 1.60, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: documented-cost-mixed, variant: scarce, label: "documented cost of a useful hour, with home providers", metric: cost.mixed, published: 0.92, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: documented-hours-alone, variant: scarce, label: "documented useful hours, data centres alone", metric: hours.alone, published: 1995, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: documented-hours-mixed, variant: scarce, label: "documented useful hours, with home providers", metric: hours.mixed, published: 5747, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: documented-profit, variant: scarce, label: "documented profit of data centres, with home providers", metric: datacentre_profit.mixed, published: 0.97, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: documented-home-profit, variant: scarce, label: documented profit of home providers, metric: home_profit, published: 0.54, tolerance: {relative: 0.03}, verdict: contradicted}
  - {id: documented-completion, variant: scarce, label: documented jobs that home providers finish, metric: home_completion, published: 63, tolerance: {relative: 0.03}, verdict: contradicted}
