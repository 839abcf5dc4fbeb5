package io.omerta.sim.network;

import io.omerta.sim.kernel.EventHandler;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl.PathTest;
import io.omerta.sim.network.transport.Wire;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@link Contention#QUEUES}: a message draws its delay and random loss when it is sent, and meets the faults that are in force when
 * it leaves its uplink.
 */
final class QueuedCarrier implements Carrier {
    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeStates states;
    private final PathDraws draws;
    private final Endpoints endpoints;
    private final LinkScheduler scheduler;
    private final CalmQueues calm;
    private final boolean hasEdges;
    private boolean mayBeCalm;

    QueuedCarrier(
            EventKernel kernel,
            Conditions conditions,
            NodeStates states,
            Links links,
            long bufferNanos,
            PathDraws draws,
            Endpoints endpoints) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.states = states;
        this.scheduler = new LinkScheduler(kernel, conditions, links, bufferNanos);
        this.calm = new CalmQueues(kernel, links, draws, endpoints, bufferNanos);
        this.hasEdges = links.routes() != null;
        this.draws = draws;
        this.endpoints = endpoints;
    }

    @Override
    public void promiseNoOwnFaults() {
        mayBeCalm = !hasEdges;
    }

    private boolean isCalm() {
        return mayBeCalm && !conditions.expectsFaults();
    }

    @Override
    public boolean send(
            MessageKind kind,
            int from,
            int to,
            int sizeBytes,
            long payload,
            @Nullable Object body,
            long sentAt,
            long readyAt) {
        long envelope = Envelope.of(from, sizeBytes, false);
        if (isCalm()) {
            return calm.send(kind, to, payload, envelope, body, sentAt, readyAt);
        }
        boolean clear = conditions.clear(from, from);
        if (!clear && !states.isUp(from)) {
            return endpoints.drop(kind, to, payload, envelope, DropReason.SENDER_DOWN);
        }
        Datagram datagram = new Datagram(kind, to, payload, envelope, body, sentAt, draws.delayNanos(from, to));
        scheduler.send(datagram, clear ? readyAt : readyAt + conditions.processingDelayNanos(from), drawLoss(from, to));
        return datagram.live;
    }

    private @Nullable DropReason drawLoss(int from, int to) {
        if (!draws.isLost(from, to)) {
            return null;
        }
        return conditions.blocked(from, to) ? DropReason.PARTITION : DropReason.LOSS;
    }

    private final class Datagram extends Transit {
        private final MessageKind kind;
        private final long payload;
        private final @Nullable Object body;
        private final long sentAt;
        private final long delayNanos;
        private long envelope;

        Datagram(
                MessageKind kind,
                int to,
                long payload,
                long envelope,
                @Nullable Object body,
                long sentAt,
                long delayNanos) {
            super(Envelope.from(envelope), to, Envelope.sizeBytes(envelope));
            this.kind = kind;
            this.payload = payload;
            this.envelope = envelope;
            this.body = body;
            this.sentAt = sentAt;
            this.delayNanos = delayNanos;
        }

        @Override
        void depart() {
            Conditions.Fate fate = draws.fate(from, to);
            if (fate.partitioned() || fate.lost()) {
                scheduler.drop(List.of(this), fate.partitioned() ? DropReason.PARTITION : DropReason.LOSS);
                return;
            }
            envelope = Envelope.of(from, sizeBytes, fate.corrupted());
            conditions.triggers().onHeldBack(from, to, kind.traffic.kind(), sentAt, fate.extraDelayNanos());
            scheduler.launch(this, delayNanos + fate.extraDelayNanos());
            if (fate.duplicated()) {
                long copyNanos = draws.copyDelayNanos(from, to) + fate.copyExtraDelayNanos();
                Object copy = endpoints.duplicate(kind, from, to, payload, body);
                scheduler.launchDuplicate(
                        this, new Datagram(kind, to, payload, envelope, copy, sentAt, copyNanos), copyNanos);
            }
        }

        @Override
        long scheduleDownlink(long atNanos, Hop hop) {
            return kernel.schedule(atNanos, from + 1, kind.downlink, to, payload, envelope, sentAt, hop);
        }

        @Override
        long scheduleArrival(long atNanos) {
            return kernel.schedule(atNanos, from + 1, kind.delivery, to, payload, envelope, sentAt, this);
        }

        @Override
        @Nullable
        Object open() {
            return body;
        }

        @Override
        void onDropped(DropReason reason) {
            endpoints.drop(kind, to, payload, envelope, reason);
        }
    }

    @Override
    public Wire.Path path(int from, int to, PacketEvents events) {
        return new OrderedPath(from, to, events);
    }

    /** Its packets keep their order, unless a fault delays some. */
    private final class OrderedPath implements Wire.Path {
        private static final Hop[] NO_HOPS = {};

        private final int from;
        private final int to;
        private final PacketEvents events;
        private final PathDraws.PacketDelay delay;
        private int travelling;

        /** The last packet's hop at each place on the path. */
        private @Nullable Hop[] lastHops = NO_HOPS;

        OrderedPath(int from, int to, PacketEvents events) {
            this.from = from;
            this.to = to;
            this.events = events;
            this.delay = draws.packetDelay(from, to);
        }

        @Override
        public long send(int sizeBytes, long number, Runnable onArrival) {
            Packet packet = new Packet(this, sizeBytes, number, onArrival, delay.nanos());
            scheduler.send(packet, kernel.now(), drawLoss(from, to));
            return packet.uplink == null ? kernel.now() : packet.uplink.end;
        }

        @Override
        public long leftNanos() {
            return scheduler.uplinkFreeNanos(from);
        }

        /** The queues ahead are not known, so this is a time to ask again. */
        @Override
        public long drainedNanos() {
            return kernel.now() + (travelling == 0 ? 0 : 100 * VirtualTime.MILLISECOND);
        }

        void keepOrder(Hop hop) {
            if (hop.index >= lastHops.length) {
                lastHops = Arrays.copyOf(lastHops, hop.index + 1);
            }
            Hop ahead = lastHops[hop.index];
            if (ahead != null) {
                long later = Math.max(0, Math.min(ahead.delay - hop.delay, ahead.tail - hop.head));
                hop.delay += later;
                hop.head += later;
                hop.tail += later;
            }
            lastHops[hop.index] = hop;
        }

        void onPacketGone() {
            if (--travelling == 0) {
                lastHops = NO_HOPS;
            }
        }
    }

    private final class Packet extends Transit {
        private final OrderedPath path;
        private final long number;
        private final Runnable onArrival;
        private final long delayNanos;
        private boolean ordered;

        Packet(OrderedPath path, int sizeBytes, long number, Runnable onArrival, long delayNanos) {
            super(path.from, path.to, sizeBytes);
            this.path = path;
            this.number = number;
            this.onArrival = onArrival;
            this.delayNanos = delayNanos;
            path.travelling++;
        }

        @Override
        void depart() {
            Conditions.Fate fate = draws.fate(from, to);
            if (fate.partitioned() || fate.lost() || fate.corrupted()) {
                scheduler.drop(List.of(this), DropReason.LOSS);
                return;
            }
            // A delay that a copy would share is that of the path; any other is this packet's own.
            ordered = fate.extraDelayNanos() == 0 || fate.extraDelayNanos() == fate.copyExtraDelayNanos();
            scheduler.launch(this, delayNanos + fate.extraDelayNanos());
            if (fate.duplicated()) {
                scheduler.launchDuplicate(
                        this,
                        new Packet(path, sizeBytes, number, onArrival, delayNanos),
                        delayNanos + fate.copyExtraDelayNanos());
            }
        }

        @Override
        void keepOrder(Hop hop) {
            if (ordered) {
                path.keepOrder(hop);
            }
        }

        @Override
        long scheduleDownlink(long atNanos, Hop hop) {
            return kernel.schedule(atNanos, from + 1, path.events.downlink(), to, number, from, sizeBytes, hop);
        }

        @Override
        long scheduleArrival(long atNanos) {
            return kernel.schedule(atNanos, from + 1, path.events.arrival(), to, number, from, sizeBytes, this);
        }

        @Override
        Object open() {
            path.onPacketGone();
            return onArrival;
        }

        @Override
        void onDropped(DropReason reason) {
            path.onPacketGone();
        }
    }

    @Override
    public EventHandler atDownlink(@Nullable MessageKind kind) {
        return (to, source, a, b, c, body) -> {
            if (body instanceof Hop hop) {
                scheduler.enter(hop);
            } else {
                calm.enterDownlink(Objects.requireNonNull(kind), to, a, b, c, body);
            }
        };
    }

    @Override
    public EventHandler atReceiver(EventHandler receiver) {
        return (to, source, a, b, c, body) -> {
            if (body instanceof Transit transit) {
                scheduler.complete(transit);
                receiver.handle(to, source, a, b, c, transit.open());
            } else {
                receiver.handle(to, source, a, b, c, body); // from the transport, or held at a paused node
            }
        };
    }

    @Override
    public long queued(MessageKind kind) {
        if (isCalm()) {
            return calm.queued(kind);
        }
        return scheduler
                .live(transit ->
                        transit instanceof Datagram datagram && datagram.kind.equals(kind) && transit.isMoving())
                .size();
    }

    @Override
    public void setRates(int node, double factor) {
        scheduler.setRates(node, factor);
    }

    @Override
    public void onCrash(int node) {
        scheduler.emptyUplink(node);
    }

    @Override
    public void onRestart(int node) {
        scheduler.dropPartlyReceived(node);
    }

    @Override
    public void onCut(PathTest cut) {
        scheduler.cut(cut);
    }

    @Override
    public void dropInFlight(PathTest test, DropReason reason, @Nullable PacketEvents packets) {
        List<Runnable> released = packets == null ? endpoints.doomDeliveries(test, reason) : List.of();
        scheduler.drop(scheduler.live(transit -> test.covers(transit.from, transit.to)), reason);
        released.forEach(Runnable::run);
    }

    @Override
    public long longestWaitNanos() {
        return Math.max(scheduler.longestWaitNanos(), calm.longestWaitNanos());
    }
}
