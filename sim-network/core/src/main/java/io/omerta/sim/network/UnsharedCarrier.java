package io.omerta.sim.network;

import io.omerta.sim.kernel.EventHandler;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl.PathTest;
import io.omerta.sim.network.transport.Wire;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@link Contention#NONE}: a message counts as having left when it is sent, and costs one event. Only a throttle moves that event.
 */
final class UnsharedCarrier implements Carrier {
    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeStates states;
    private final Links links;
    private final PathDraws draws;
    private final Endpoints endpoints;
    private final Transmissions transmissions;

    UnsharedCarrier(
            EventKernel kernel,
            Conditions conditions,
            NodeStates states,
            Links links,
            PathDraws draws,
            Endpoints endpoints) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.states = states;
        this.links = links;
        this.draws = draws;
        this.endpoints = endpoints;
        this.transmissions = new Transmissions(kernel, links);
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
        if (!conditions.clear(from, to)) {
            return sendInTrouble(kind, to, payload, envelope, body, sentAt, readyAt);
        }
        long delayNanos = draws.delayNanos(from, to);
        if (draws.isLost(from, to)) {
            return endpoints.drop(kind, to, payload, envelope, DropReason.LOSS);
        }
        launch(kind, to, payload, envelope, body, sentAt, readyAt, delayNanos);
        return true;
    }

    private boolean sendInTrouble(
            MessageKind kind, int to, long payload, long intact, @Nullable Object body, long sentAt, long readyAt) {
        int from = Envelope.from(intact);
        if (!states.isUp(from)) {
            return endpoints.drop(kind, to, payload, intact, DropReason.SENDER_DOWN);
        }
        long delayNanos = draws.delayNanos(from, to);
        boolean lost = draws.isLost(from, to);
        Conditions.Fate fate = draws.fate(from, to);
        if (fate.partitioned() || lost || fate.lost()) {
            return endpoints.drop(
                    kind, to, payload, intact, fate.partitioned() ? DropReason.PARTITION : DropReason.LOSS);
        }
        long start = readyAt + conditions.processingDelayNanos(from);
        long envelope = Envelope.of(from, Envelope.sizeBytes(intact), fate.corrupted());
        conditions.triggers().onHeldBack(from, to, kind.traffic.kind(), sentAt, fate.extraDelayNanos());
        launch(kind, to, payload, envelope, body, sentAt, start, delayNanos + fate.extraDelayNanos());
        if (fate.duplicated()) {
            long copyNanos = draws.copyDelayNanos(from, to) + fate.copyExtraDelayNanos();
            launch(
                    kind,
                    to,
                    payload,
                    envelope,
                    endpoints.duplicate(kind, from, to, payload, body),
                    sentAt,
                    start,
                    copyNanos);
        }
        return true;
    }

    private void launch(
            MessageKind kind,
            int to,
            long payload,
            long envelope,
            @Nullable Object body,
            long sentAt,
            long start,
            long delayNanos) {
        int from = Envelope.from(envelope);
        long end = start + links.aloneNanos(from, to, Envelope.sizeBytes(envelope));
        if (conditions.expectsThrottles()) {
            transmissions.schedule(
                    from,
                    to,
                    start,
                    end,
                    left -> kernel.schedule(
                            left + delayNanos, from + 1, kind.delivery, to, payload, envelope, sentAt, body));
        } else {
            kernel.schedule(end + delayNanos, from + 1, kind.delivery, to, payload, envelope, sentAt, body);
        }
    }

    @Override
    public Wire.Path path(int from, int to, PacketEvents events) {
        return new SpacedPath(from, to, events.arrival());
    }

    /** Its packets keep their order and are spaced by the slowest link. */
    private final class SpacedPath implements Wire.Path {
        private final int from;
        private final int to;
        private final int arrival;
        private final PathDraws.PacketDelay delay;
        private long packets;
        private long lastLeftNanos;
        private long lastDelayNanos;

        SpacedPath(int from, int to, int arrival) {
            this.from = from;
            this.to = to;
            this.arrival = arrival;
            this.delay = draws.packetDelay(from, to);
        }

        @Override
        public long send(int sizeBytes, long number, Runnable onArrival) {
            long now = kernel.now();
            long delayNanos = delay.nanos();
            long turn = Math.max(now, drainedNanos() - delayNanos);
            lastLeftNanos = turn + links.aloneNanos(from, to, sizeBytes);
            lastDelayNanos = delayNanos;
            if (conditions.expectsThrottles()) {
                long packet = ++packets;
                transmissions.watch(
                        from, to, now, lastLeftNanos, left -> lastLeftNanos = packet == packets ? left : lastLeftNanos);
            }
            if (!draws.isLost(from, to)) {
                Conditions.Fate fate = draws.fate(from, to);
                if (!fate.partitioned() && !fate.lost() && !fate.corrupted()) {
                    schedule(delayNanos + fate.extraDelayNanos(), sizeBytes, number, onArrival);
                    if (fate.duplicated()) {
                        schedule(delayNanos + fate.copyExtraDelayNanos(), sizeBytes, number, onArrival);
                    }
                }
            }
            return lastLeftNanos;
        }

        private void schedule(long delayNanos, int sizeBytes, long number, Runnable onArrival) {
            if (conditions.expectsThrottles()) {
                // From now on, because the packets ahead of it change their rate too.
                transmissions.schedule(
                        from,
                        to,
                        kernel.now(),
                        lastLeftNanos,
                        left -> kernel.schedule(
                                left + delayNanos, from + 1, arrival, to, number, from, sizeBytes, onArrival));
            } else {
                kernel.schedule(lastLeftNanos + delayNanos, from + 1, arrival, to, number, from, sizeBytes, onArrival);
            }
        }

        @Override
        public long leftNanos() {
            return lastLeftNanos;
        }

        @Override
        public long drainedNanos() {
            return lastLeftNanos + lastDelayNanos;
        }
    }

    @Override
    public EventHandler atDownlink(@Nullable MessageKind kind) {
        return (to, source, a, b, c, body) -> {
            throw new IllegalStateException("nothing waits for a downlink without contention");
        };
    }

    @Override
    public EventHandler atReceiver(EventHandler receiver) {
        return receiver;
    }

    @Override
    public long queued(MessageKind kind) {
        return 0;
    }

    @Override
    public void setRates(int node, double factor) {
        links.setRates(node, factor);
        transmissions.onRatesChanged(node);
    }

    @Override
    public void onCrash(int node) {}

    @Override
    public void onRestart(int node) {}

    @Override
    public void onCut(PathTest cut) {}

    @Override
    public void dropInFlight(PathTest test, DropReason reason, @Nullable PacketEvents packets) {
        if (packets == null) {
            endpoints.doomDeliveries(test, reason).forEach(Runnable::run);
            return;
        }
        List<Long> handles = new ArrayList<>();
        kernel.forEachPending(packets.arrival(), (handle, time, source, to, number, from, size, action) -> {
            if (test.covers((int) from, to)) {
                handles.add(handle);
            }
        });
        handles.forEach(kernel::cancel);
    }

    @Override
    public long longestWaitNanos() {
        return 0;
    }
}
