package io.omerta.node.monitoring;

import io.omerta.node.admin.AdministeredNode;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ledger.JournalCare;
import io.omerta.node.ledger.LedgerCapacity;
import io.omerta.node.ledger.LedgerWatch;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.ops.NodeBuild;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.peer.Traffic;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;

/** What a node counts and measures of itself. */
public final class NodeMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusRegistry registry;
    private final AdministeredNode node;

    public NodeMetrics(PrometheusRegistry registry, AdministeredNode node) {
        this.registry = registry;
        this.node = node;
    }

    public static Counter rejections(PrometheusRegistry registry) {
        return Counter.builder()
                .name("omerta_host_rejections")
                .help("Inputs and effects that the host refused")
                .labelNames("reason")
                .register(registry);
    }

    public void watch(RentalServices office) {
        build();
        traffic();
        invariants(node.invariants());
        journal(node.journalCare());
        CounterWithCallback.builder()
                .name("omerta_tunnel_bytes")
                .help("Bytes through the tunnels of VMs, rented or provided")
                .labelNames("direction")
                .callback(each -> office.traffic().bytes().forEach((direction, bytes) -> each.call(bytes, direction)))
                .register(registry);
        CounterWithCallback.builder()
                .name("omerta_tunnel_dropped")
                .help("Dropped Ethernet frames of VMs and tunnel messages")
                .labelNames("reason")
                .callback(each -> office.traffic().dropped().forEach((reason, count) -> each.call(count, reason)))
                .register(registry);
        gauge(
                "omerta_ready",
                "1 if the node can take part in sessions",
                () -> node.troubles().isEmpty() ? 1 : 0);
        gauge(
                "omerta_inputs_waiting",
                "Messages and commands queued for the protocol engine",
                node.peer()::waitingInputs);
        gauge("omerta_machines", "VMs that are rented out", office::size);
        gauge(
                "omerta_sessions_open",
                "Sessions that have begun and not ended",
                node.peer().book()::open);
        gauge(
                "omerta_ledger_capacity_ratio",
                "Size of the ledger, as a share of what the heap supports",
                this::ledgerShare);
        gauge("omerta_disk_free_bytes", "Free space on the disk of the node's folder", node.folder()::freeBytes);
        gauge(
                "omerta_peers_connected",
                "Peers that can be reached",
                () -> node.meshStatus().peers().stream()
                        .filter(MeshStatus.Peer::connected)
                        .count());
        gauge(
                "omerta_heap_bytes",
                "Memory that Java objects occupy",
                () -> Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        GaugeWithCallback.builder()
                .name("omerta_clock_offset_seconds")
                .help("By how much the clocks of most neighbours are ahead of this one")
                .callback(each -> node.clockOffsetNanos().ifPresent(nanos -> each.call(nanos / NANOS_PER_SECOND)))
                .register(registry);
        GaugeWithCallback.builder()
                .name("omerta_round_trip_seconds")
                .help("How long a connected peer takes to answer")
                .labelNames("peer")
                .callback(each -> node.meshStatus().peers().stream()
                        .filter(MeshStatus.Peer::connected)
                        .forEach(peer -> each.call(
                                peer.roundTripNanos() / NANOS_PER_SECOND,
                                ShortPeerId.of(peer.peer()).hex())))
                .register(registry);
        CounterWithCallback.builder()
                .name("omerta_refusals")
                .help("Messages and statements that were refused")
                .labelNames("reason")
                .callback(each -> node.peer().book().refusals().forEach((reason, count) -> each.call(count, reason)))
                .register(registry);
        CounterWithCallback.builder()
                .name("omerta_datagrams_dropped")
                .help("Datagrams that the mesh ignored")
                .labelNames("reason")
                .callback(each -> node.meshStatus()
                        .drops()
                        .forEach((drop, count) -> each.call(count, drop.name().toLowerCase(Locale.ROOT))))
                .register(registry);
        GaugeWithCallback.builder()
                .name("omerta_sessions")
                .help("State machines of sessions, by state")
                .labelNames("transaction", "role", "state")
                .callback(each -> sessions().forEach((labels, count) -> each.call(count, labels.split(" "))))
                .register(registry);
    }

    private void invariants(LedgerWatch watch) {
        GaugeWithCallback.builder()
                .name("omerta_ledger_invariant_broken")
                .help("1 if a check since the start has found this invariant of the ledger broken")
                .labelNames("invariant")
                .callback(each -> Stream.of(Invariant.values())
                        .forEach(invariant -> each.call(watch.isBroken(invariant) ? 1 : 0, invariant.key())))
                .register(registry);
    }

    private void journal(JournalCare care) {
        gauge("omerta_journal_bytes", "Length of the journal", care.journal()::bytes);
        counter("omerta_compactions", "Compactions of the journal", care::compactions);
        counter("omerta_compaction_failures", "Compactions that were skipped or given up", care::failures);
        gauge(
                "omerta_compaction_pause_seconds",
                "How long the protocol engine paused for the last compaction",
                () -> care.pauseNanos() / NANOS_PER_SECOND);
    }

    private void traffic() {
        byKind("omerta_messages", "Protocol messages, without retransmissions", Traffic::messages);
        byKind("omerta_message_bytes", "Payload of protocol messages", Traffic::bytes);
        counter(
                "omerta_datagrams_sent",
                "UDP datagrams sent, including pings, handshakes and tunnels",
                () -> node.meshStatus().sent().datagrams());
        counter(
                "omerta_datagram_bytes_sent",
                "UDP payload sent, without IP and UDP headers",
                () -> node.meshStatus().sent().bytes());
        counter(
                "omerta_relayed_bytes",
                "Bytes relayed for members that cannot reach each other",
                () -> node.meshStatus().relay().bytes());
    }

    private void byKind(String name, String help, ToLongBiFunction<Traffic, Traffic.Kind> count) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("direction", "kind")
                .callback(each -> {
                    Traffic sent = node.peer().traffic().sent();
                    Traffic received = node.peer().traffic().received();
                    for (Traffic.Kind kind : Traffic.Kind.values()) {
                        each.call((double) count.applyAsLong(sent, kind), "sent", kind.label());
                        each.call((double) count.applyAsLong(received, kind), "received", kind.label());
                    }
                })
                .register(registry);
    }

    private void counter(String name, String help, LongSupplier value) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .callback(each -> each.call((double) value.getAsLong()))
                .register(registry);
    }

    private void build() {
        Info.builder()
                .name("omerta_build_info")
                .help("Version and commit of the running program")
                .labelNames("version", "commit")
                .register(registry)
                .addLabelValues(NodeBuild.VERSION, NodeBuild.COMMIT);
    }

    /** An overloaded node must still serve its other metrics. */
    private double ledgerShare() {
        return node.peer()
                .look(peer -> LedgerCapacity.of(peer).usedShare())
                .exceptionally(busy -> Double.NaN)
                .completeOnTimeout(Double.NaN, 1, TimeUnit.SECONDS)
                .join();
    }

    private Map<String, Integer> sessions() {
        Map<String, Integer> counts = new TreeMap<>();
        node.peer()
                .book()
                .machines()
                .forEach((session, machine) -> counts.merge(
                        session.transaction() + " " + session.role() + " "
                                + machine.state().name(),
                        1,
                        Integer::sum));
        return counts;
    }

    private void gauge(String name, String help, DoubleSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(each -> each.call(value.getAsDouble()))
                .register(registry);
    }
}
