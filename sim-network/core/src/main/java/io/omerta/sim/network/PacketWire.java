package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl;
import io.omerta.sim.network.transport.ReliableTransport;
import io.omerta.sim.network.transport.TransportOptions;
import io.omerta.sim.network.transport.Wire;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries the packets of the reliable transport over the links, delays and faults that datagrams meet. */
final class PacketWire implements Wire, NodeLifecycle {
    private final Network network;
    private final EventKernel kernel;
    private final Links links;
    private final Ends ends;
    private final Conditions.Fate fate = new Conditions.Fate();
    private final ReliableTransport transport;
    private final int arrival;
    private final int downlink;

    /** The network's random draws, and its receivers. */
    interface Ends {
        long drawDelayNanos(int from, int to);

        boolean drawLoss(int from, int to);

        RandomStream faultStream(int node);

        /** The type of the events that deliver a kind of message. */
        int deliveryType(int kind);

        void dropped(Message message, DropReason reason);
    }

    PacketWire(Network network, Links links, TransportOptions options, Ends ends) {
        this.network = network;
        this.kernel = network.kernel();
        this.links = links;
        this.ends = ends;
        this.arrival = kernel.eventType(
                "packet",
                (to, source, number, from, size, action) -> ((Runnable) Objects.requireNonNull(action)).run());
        this.downlink = kernel.eventType("packet at downlink", this::enterDownlink);
        this.transport = new ReliableTransport(kernel, options, this);
        network.addLifecycle(this);
    }

    ReliableTransport transport() {
        return transport;
    }

    boolean send(int from, int to, int kind, int sizeBytes, long payload, @Nullable Object body, long readyNanos) {
        return transport.send(new Message(
                kind,
                from,
                to,
                sizeBytes,
                payload,
                body,
                kernel.now(),
                readyNanos + network.conditions().processingDelayNanos(from)));
    }

    @Override
    public Wire.Path path(int from, int to) {
        return new OrderedPath(from, to);
    }

    /**
     * Packets keep their order and are spaced by the slowest link. A drawn delay holds for its own duration: the distributions describe whole messages, and a draw for each packet would make every burst wait for its slowest draw.
     */
    private final class OrderedPath implements Wire.Path {
        private final int from;
        private final int to;
        private long delayNanos;
        private long redrawNanos;
        private long lastNanos;

        OrderedPath(int from, int to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public long send(int sizeBytes, long number, Runnable onArrival) {
            long now = kernel.now();
            if (now >= redrawNanos) {
                delayNanos = ends.drawDelayNanos(from, to);
                redrawNanos = now + delayNanos;
            }
            boolean lost = ends.drawLoss(from, to);
            long start = links.takeUplink(from, now, sizeBytes);
            if (start == Links.FULL) {
                return now;
            }
            long transmission = links.transmissionNanos(from, to, sizeBytes);
            if (links.areShared()) {
                long edges = links.cross(from, to, sizeBytes, now, start);
                lastNanos = Math.max(start + delayNanos + edges, lastNanos) + transmission;
            } else {
                long turn = Math.max(start, lastNanos - delayNanos);
                lastNanos = turn + delayNanos + transmission + links.cross(from, to, sizeBytes, now, turn);
            }
            long at = links.areShared()
                    ? lastNanos - transmission + links.downlinkLagNanos(from, to, sizeBytes)
                    : lastNanos;
            if (!lost) {
                launch(at, sizeBytes, number, onArrival);
            }
            return lastNanos - delayNanos;
        }

        private void launch(long at, int sizeBytes, long number, Runnable onArrival) {
            if (network.conditions().clear(from, to)) {
                schedule(at, sizeBytes, number, onArrival);
                return;
            }
            network.conditions().decide(from, to, ends.faultStream(from), fate);
            if (!fate.partitioned() && !fate.lost() && !fate.corrupted()) {
                schedule(at + fate.extraDelayNanos(), sizeBytes, number, onArrival);
                if (fate.duplicated()) {
                    schedule(at + fate.copyExtraDelayNanos(), sizeBytes, number, onArrival);
                }
            }
        }

        private void schedule(long at, int sizeBytes, long number, Runnable onArrival) {
            kernel.schedule(
                    at, from + 1, links.areShared() ? downlink : arrival, to, number, from, sizeBytes, onArrival);
        }

        @Override
        public long drainedNanos() {
            return lastNanos;
        }
    }

    private void enterDownlink(int to, int source, long number, long from, long sizeBytes, @Nullable Object action) {
        long end = links.takeDownlink(to, kernel.now(), (int) sizeBytes);
        if (end != Links.FULL) {
            kernel.schedule(end, source, arrival, to, number, from, sizeBytes, action);
        }
    }

    /** Loses the packets on some paths. */
    void dropInFlight(NodeControl.PathTest test) {
        List<Long> handles = new ArrayList<>();
        for (int type : new int[] {downlink, arrival}) {
            kernel.forEachPending(type, (handle, time, source, to, number, from, size, action) -> {
                if (test.covers((int) from, to)) {
                    handles.add(handle);
                }
            });
        }
        handles.forEach(kernel::cancel);
    }

    @Override
    public boolean isUp(int node) {
        return network.isUp(node);
    }

    /** As the same event that delivers a datagram, so that it waits at a paused node and appears in traces. */
    @Override
    public void deliver(Message message) {
        kernel.schedule(
                kernel.now(),
                message.from() + 1,
                ends.deliveryType(message.kind()),
                message.to(),
                message.payload(),
                (long) message.from() << 32 | message.sizeBytes(),
                message.sentNanos(),
                message.body());
    }

    @Override
    public void drop(Message message, Failure failure) {
        ends.dropped(
                message,
                switch (failure) {
                    case SENDER_DOWN -> DropReason.SENDER_DOWN;
                    case RECEIVER_DOWN -> DropReason.RECEIVER_DOWN;
                    case BUFFER_FULL -> DropReason.QUEUE_FULL;
                    case TIMED_OUT -> isPartitioned(message.from(), message.to())
                            ? DropReason.PARTITION
                            : DropReason.LOSS;
                });
    }

    private boolean isPartitioned(int one, int other) {
        return network.conditions().blocked(one, other) || network.conditions().blocked(other, one);
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        transport.onCrash(node);
    }
}
