schema_version: 1
name: long-suite
title: Five years of the node economy, in peace and under attack
description: |
  The baseline, six attacks with their controls, and all of them together. docs/paper-v2.md discusses the results.
suite:
  - baseline.yaml
  - peace.yaml
  - trust-inflation.yaml
  - sybil-explosion.yaml
  - verification-starvation.yaml
  - hoarding.yaml
  - inequality-manipulation.yaml
  - slow-degradation.yaml
  - all-attacks.yaml
  - stolen-reserve.yaml
