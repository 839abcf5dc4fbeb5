package io.omerta.node.monitoring;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.membership.LocalMember;
import io.omerta.node.wallet.LedgerReport;
import io.omerta.protocol.peer.v3.Finality;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.statement.Refusal;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** The metrics of the ledger, from one reading for each scrape. NodeHttp names those that tell of the balance. */
public final class V3Metrics implements MultiCollector {
    private static final long PATIENCE_SECONDS = 3;

    private final LocalMember node;

    public V3Metrics(LocalMember node) {
        this.node = node;
    }

    /** An overloaded node must still serve its other metrics. */
    @Override
    public MetricSnapshots collect() {
        return node.peer()
                .look(peer -> read(peer.ledger()))
                .exceptionally(busy -> new MetricSnapshots())
                .completeOnTimeout(new MetricSnapshots(), PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private MetricSnapshots read(PeerLedger ledger) {
        LedgerReport report = LedgerReport.of(ledger, List.of(), node.peer().nowMillis());
        Finality finality = report.finality();
        return new MetricSnapshots(
                gauge("omerta_slots_undecided", "Slots without a quorum of testimony or a seal", finality.undecided()),
                gauge("omerta_slots_unsealed", "Slots without a seal", finality.unsealed()),
                gauge(
                        "omerta_slots_contested",
                        "Unsealed slots with rivals",
                        finality.contests().size()),
                gauge(
                        "omerta_finality_stalled",
                        "1 if nothing becomes firm, because too many witnesses are silent or have signed off for different terms",
                        finality.isStalled() || report.offices().signOffs().needsForce() ? 1 : 0),
                gauge("omerta_slots_split", "Slots that only a forced term can decide", (int)
                        report.offices().splits()),
                gauge("omerta_in_debt", "1 if payments of this node wait for money", report.debtMicros() > 0 ? 1 : 0),
                byWitness(
                        "omerta_witness_slots_behind",
                        "Unsealed slots in which a witness has not testified",
                        finality,
                        Finality.Witness::behind),
                byWitness(
                        "omerta_witness_silent",
                        "1 if a witness has owed a testimony for rules.witness_silence",
                        finality,
                        witness -> witness.isSilent() ? 1 : 0),
                refusals(ledger));
    }

    private static CounterSnapshot refusals(PeerLedger ledger) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder()
                .name("omerta_statement_refusals")
                .help("Statements that the ledger did not take");
        // Zeros too: a rate misses what a series begins with.
        for (Refusal reason : Refusal.values()) {
            counter.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                    .labels(Labels.of("reason", reason.name().toLowerCase(Locale.ROOT)))
                    .value(ledger.node().refusals().getOrDefault(reason, 0L).doubleValue())
                    .build());
        }
        return counter.build();
    }

    private static GaugeSnapshot gauge(String name, String help, int value) {
        return GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(point(Labels.EMPTY, value))
                .build();
    }

    private static GaugeSnapshot byWitness(
            String name, String help, Finality finality, ToIntFunction<Finality.Witness> value) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        for (Finality.Witness witness : finality.witnesses()) {
            gauge.dataPoint(
                    point(Labels.of("witness", ShortPeerId.of(witness.peer()).hex()), value.applyAsInt(witness)));
        }
        return gauge.build();
    }

    private static GaugeSnapshot.GaugeDataPointSnapshot point(Labels labels, int value) {
        return GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value)
                .build();
    }
}
