# Rules for Prometheus: rule_files: [alerts.yaml]. OmertaDown needs the nodes to be scraped by a job that is named "omerta".
groups:
  - name: omerta
    rules:
      - alert: OmertaDown
        expr: up{job="omerta"} == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer; its log says why it has ended"}
      - alert: OmertaNotReady
        expr: omerta_ready == 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot take part in sessions; /readyz says why"}
      - alert: OmertaClock
        expr: abs(omerta_clock_offset_seconds) > 30
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "the clock of {{ $labels.instance }} differs from its neighbours' by {{ $value }} s; beyond 120 s nobody heeds it"}
      - alert: OmertaDisk
        expr: omerta_disk_free_bytes < 1e9
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has less than 1 GB left on its disk; with 16 MiB it ends"}
      - alert: OmertaOverloaded
        expr: omerta_inputs_waiting > 1000
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not keep up with its messages"}
      - alert: OmertaLedgerCapacity
        expr: omerta_ledger_capacity_ratio >= 0.8
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "the ledger of {{ $labels.instance }} is outgrowing its heap; see omerta node status"}
      - alert: OmertaLedgerInvariant
        expr: omerta_ledger_invariant_broken == 1
        labels: {severity: critical}
        annotations: {summary: "the ledger of {{ $labels.instance }} breaks the invariant {{ $labels.invariant }}; see omerta node status"}
      - alert: OmertaWitnessSilent
        expr: omerta_witness_silent == 1
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has had no testimony of {{ $labels.witness }} for 14 days; see omerta node status"}
      - alert: OmertaForceNeeded
        expr: omerta_slots_split > 0 or omerta_finality_stalled == 1
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "payments at {{ $labels.instance }} do not become firm without a forced term; see omerta node status"}
      - alert: OmertaDebt
        expr: omerta_in_debt == 1
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is in debt, and can neither pay nor rent; see omerta node status"}
      - alert: OmertaCompaction
        expr: increase(omerta_compaction_failures_total[2h]) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} could not compact its journal; omerta node status says why"}
