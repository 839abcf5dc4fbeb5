# yaml-language-server: $schema=../../scenario.schema.json
schema_version: 3
name: outages
title: How often nine correlated sellers are all away
description: |
  Availability is spread evenly from 17 to 90 %, and shared_outages gives a mean correlation of 0.22. The share of jobs
  without a seller was not fitted.
replications: 5
economy:
  type: nodes
  days: 3650
  supply: {type: fixed}
  shared_outages: 0.65
  groups:
    - {name: probe, count: 1, buys: {per_day: 4}, decides: {type: steady}}
    - {name: zone-1, count: 1, sells: {available: 0.17}, decides: {type: steady}}
    - {name: zone-2, count: 1, sells: {available: 0.26}, decides: {type: steady}}
    - {name: zone-3, count: 1, sells: {available: 0.35}, decides: {type: steady}}
    - {name: zone-4, count: 1, sells: {available: 0.44}, decides: {type: steady}}
    - {name: zone-5, count: 1, sells: {available: 0.535}, decides: {type: steady}}
    - {name: zone-6, count: 1, sells: {available: 0.63}, decides: {type: steady}}
    - {name: zone-7, count: 1, sells: {available: 0.72}, decides: {type: steady}}
    - {name: zone-8, count: 1, sells: {available: 0.81}, decides: {type: steady}}
    - {name: zone-9, count: 1, sells: {available: 0.9}, decides: {type: steady}}
