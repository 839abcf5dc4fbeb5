package io.omerta.sim.network.transport;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.stats.Observation;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The connections of all nodes. Two nodes connect at their first message and stay connected until one crashes or gives up. Messages from one node to another arrive once and in the order of sending, or are reported as dropped.
 */
@API(status = API.Status.STABLE)
public final class ReliableTransport {
    private final EventKernel kernel;
    private final TransportOptions options;
    private final Wire wire;
    private final int timerType;
    private final TreeMap<Long, Flow> bySender = new TreeMap<>();
    private final TreeMap<Long, Flow> byReceiver = new TreeMap<>();

    /** By kind of message. */
    private long[] undelivered = {};

    private long connections;
    private long segments;
    private long retransmissions;
    private long timeouts;

    public ReliableTransport(EventKernel kernel, TransportOptions options, Wire wire) {
        this.kernel = kernel;
        this.options = options;
        this.wire = wire;
        this.timerType = kernel.eventType(
                "transport timer",
                (node, source, peer, b, c, action) -> ((Runnable) Objects.requireNonNull(action)).run());
    }

    /** Queues a message on its connection; false if it was dropped at once. */
    public boolean send(Wire.Message message) {
        if (!wire.isUp(message.from())) {
            wire.drop(message, Wire.Failure.SENDER_DOWN);
            return false;
        }
        Flow flow = flow(message.from(), message.to());
        if (flow.isFull()) {
            // Later messages would follow a gap, so a node that can be told gets a new connection.
            if (wire.reportsBroken(flow.from, flow.to, Wire.Failure.BUFFER_FULL, true)) {
                flow.close(Wire.Failure.BUFFER_FULL);
            }
            wire.drop(message, Wire.Failure.BUFFER_FULL);
            return false;
        }
        if (message.kind() >= undelivered.length) {
            undelivered = Arrays.copyOf(undelivered, message.kind() + 1);
        }
        undelivered[message.kind()]++;
        flow.write(message);
        return true;
    }

    private Flow flow(int from, int to) {
        Flow flow = bySender.get(key(from, to));
        if (flow == null) {
            Flow reverse = bySender.get(key(to, from));
            connections += reverse == null ? 1 : 0;
            flow = new Flow(
                    this, from, to, reverse != null && reverse.isEstablished() ? 0 : options.handshakeRoundTrips());
            bySender.put(key(from, to), flow);
            byReceiver.put(key(to, from), flow);
        }
        return flow;
    }

    private static long key(int node, int peer) {
        return (long) node << 32 | peer;
    }

    /** Breaks the node's connections. Its peers notice at once. */
    public void onCrash(int node) {
        for (Flow flow : flowsOf(bySender, node)) {
            if (flow.isEstablished()) {
                wire.reportsBroken(flow.to, node, Wire.Failure.SENDER_DOWN, true);
            }
            forget(flow);
            flow.onSenderCrash();
        }
        flowsOf(byReceiver, node).forEach(flow -> flow.close(Wire.Failure.RECEIVER_DOWN));
    }

    /** The rates of a node's links have changed, so queued packets may leave sooner than their timers assume. */
    @API(status = API.Status.INTERNAL)
    public void onRatesChanged(int node) {
        flowsOf(bySender, node).forEach(Flow::onRatesChanged);
        flowsOf(byReceiver, node).forEach(Flow::onRatesChanged);
    }

    private static List<Flow> flowsOf(TreeMap<Long, Flow> flows, int node) {
        return List.copyOf(flows.subMap(key(node, 0), key(node + 1, 0)).values());
    }

    private void forget(Flow flow) {
        bySender.remove(key(flow.from, flow.to), flow);
        byReceiver.remove(key(flow.to, flow.from), flow);
    }

    /** Messages of a kind that are neither delivered nor dropped. */
    public long undelivered(int kind) {
        return kind < undelivered.length ? undelivered[kind] : 0;
    }

    /** Forgets what was counted during the warm-up. */
    public void resetCounts() {
        connections = 0;
        segments = 0;
        retransmissions = 0;
        timeouts = 0;
    }

    public List<Observation> observations() {
        return List.of(
                Observation.count("network.connections", "connections opened", (double) connections),
                Observation.count("network.segments", "data packets sent", (double) segments),
                Observation.share(
                        "network.retransmitted",
                        "data packets that were retransmissions",
                        (double) retransmissions / segments),
                Observation.count("network.timeouts", "retransmission timeouts", (double) timeouts));
    }

    TransportOptions options() {
        return options;
    }

    Wire wire() {
        return wire;
    }

    long now() {
        return kernel.now();
    }

    long schedule(long timeNanos, Flow flow, Runnable action) {
        return kernel.schedule(
                Math.min(timeNanos, EventKernel.MAX_TIME_NANOS),
                flow.from + 1,
                timerType,
                flow.from,
                flow.to,
                0,
                0,
                action);
    }

    void cancel(long timer) {
        kernel.cancel(timer);
    }

    void deliver(Wire.Message message) {
        undelivered[message.kind()]--;
        wire.deliver(message);
    }

    /** The flow is forgotten first, because a workload may send again when it hears of a drop. */
    void onClosed(Flow flow, List<Wire.Message> dropped, Wire.Failure failure) {
        // The flow of a sender that has crashed since is none of its present connections.
        if (flow.equals(bySender.get(key(flow.from, flow.to)))) {
            wire.reportsBroken(flow.from, flow.to, failure, flow.isEstablished());
        }
        forget(flow);
        for (Wire.Message message : dropped) {
            undelivered[message.kind()]--;
            wire.drop(message, failure);
        }
    }

    void countSegment(boolean retransmission) {
        segments++;
        retransmissions += retransmission ? 1 : 0;
    }

    void countTimeout() {
        timeouts++;
    }
}
