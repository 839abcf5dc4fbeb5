package io.omerta.sim.network.workload;

import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.MessageHandler;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.DelayHistogram;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Plain messages from every node to random peers: what the network does to traffic that nothing repeats. One that is duplicated
 * arrives with its first copy, and is dropped if both are.
 */
final class PingModel implements Workload, NodeLifecycle, MessageHandler {
    private final WorkloadSpec.Ping spec;
    private final Network network;
    private final PeerChoice peers;
    private final RandomStream[] streams;
    private final int ping;
    private final int timer;
    private DelayHistogram delays = new DelayHistogram();
    private long sent;
    private long delivered;
    private long dropped;

    /** Those of the warm-up too. */
    private long underWay;

    /** Messages of which both copies are on their way (false), or one is and the other has arrived (true). */
    private final Map<Sending, Boolean> twins = new LinkedHashMap<>();

    private record Sending(int from, int to, long atNanos) {}

    PingModel(WorkloadSpec.Ping spec, Network network, Overlay overlay, RandomStreams streams) {
        this.spec = spec;
        this.network = network;
        network.promiseNoOwnFaults();
        this.peers = new PeerChoice(spec.targets(), overlay, network.nodes());
        this.streams = streams.streams("ping", network.nodes());
        this.ping = network.messageKind("ping", this);
        this.timer = network.timerKind("ping timer", (node, unused) -> tick(node));
        network.addLifecycle(this);
    }

    @Override
    public void start() {
        for (int node = 0; node < network.nodes(); node++) {
            startFirst(node);
        }
    }

    private void startFirst(int node) {
        long first = spec.arrivals() == WorkloadSpec.Arrivals.POISSON
                ? nextGap(node)
                : (long) (streams[node].nextDouble() * spec.intervalNanos());
        network.startTimer(node, timer, first, 0);
    }

    private long nextGap(int node) {
        return spec.arrivals() == WorkloadSpec.Arrivals.POISSON
                ? (long) (streams[node].nextExponential() * spec.intervalNanos())
                : spec.intervalNanos();
    }

    private void tick(int node) {
        network.startTimer(node, timer, nextGap(node), 0);
        if (peers.candidates(node) > 0) {
            sent++;
            underWay++;
            int peer = peers.one(node, streams[node]);
            long now = network.kernel().now();
            network.send(node, peer, ping, (int) spec.messageBytes(), now, null);
        }
    }

    @Override
    public void onDuplicated(int to, int from, long sentAt) {
        twins.put(new Sending(from, to, sentAt), false);
    }

    @Override
    public void warmUpEnded() {
        delays = new DelayHistogram();
        sent = 0;
        delivered = 0;
        dropped = 0;
    }

    @Override
    public boolean finished() {
        return false;
    }

    @Override
    public void onMessage(int to, int from, long sentAtNanos, int sizeBytes, @Nullable Object body) {
        if (!twins.isEmpty()) {
            Sending sending = new Sending(from, to, sentAtNanos);
            if (twins.remove(sending, true)) {
                return;
            }
            twins.replace(sending, true);
        }
        delivered++;
        underWay--;
        delays.add(network.kernel().now() - sentAtNanos);
    }

    @Override
    public void onDropped(int to, int from, long sentAtNanos, DropReason reason) {
        if (twins.remove(new Sending(from, to, sentAtNanos)) == null) {
            dropped++;
            underWay--;
        }
    }

    @Override
    public void onRestart(int node) {
        startFirst(node);
    }

    @Override
    public List<Observation> observations() {
        double decided = delivered + dropped;
        return List.of(
                Observation.count("ping.sent", "pings sent", sent),
                Observation.share(
                        "ping.delivered",
                        "share of pings delivered, excluding those in flight",
                        decided == 0 ? Double.NaN : delivered / decided),
                delay("ping.delay_mean", "mean delay of a ping", delays.meanNanos()),
                delay("ping.delay_p50", "median delay of a ping", delays.quantileNanos(0.5)),
                delay("ping.delay_p99", "99th percentile of the delay of a ping", delays.quantileNanos(0.99)));
    }

    /** A ping that is dropped has no delay; one that is still on its way has one that is not known. */
    private Observation delay(String name, String label, double nanos) {
        return new Observation(name, label, "ms", nanos / 1e6).ofFinished(delivered, delivered + underWay);
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }
}
