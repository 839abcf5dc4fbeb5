schema_version: 3
name: reproduce-all
title: All of the prototype's published economic figures, remeasured
description: |
  Runs every scenario that compares published figures with measurements, and summarises them in one table. A figure is
  confirmed, contradicted, or arithmetic (it follows from the set-up alone). The suite holds if each outcome is as its
  scenario expects.
suite:
  - attacks.yaml
  - policy.yaml
  - levers.yaml
  - trust.yaml
  - five-years.yaml
  - formulas.yaml
  - double-spend-detection.yaml
  - double-spend-penalty.yaml
  - double-spend-return.yaml
  - payment-finality.yaml
  - partition-spend.yaml
  - currency-weight.yaml
  - identity-rotation.yaml
  - identity-rotation-three.yaml
  - transfer-splitting.yaml
  - failure-modes.yaml
  - verification-panels.yaml
  - reliability-premium.yaml
  - reliability-equilibrium.yaml
  - reliability-market.yaml
  - cloud-impact.yaml
  - cloud-sweep.yaml
