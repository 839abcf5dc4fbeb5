package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.Triggers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what chosen faults do to a message that has reached its receiver. It comes again as a control event, which tells it
 * from a first arrival.
 */
final class LateMessages implements NodeLifecycle {
    private final EventKernel kernel;
    private final Triggers triggers;
    private final Endpoints endpoints;

    /** On the reliable transport: the late messages of each connection, by receiver and sender, in order. */
    private final TreeMap<Long, Deque<Late>> connections = new TreeMap<>();

    private record Late(long dueNanos, long handle, Runnable drop) {}

    LateMessages(EventKernel kernel, Triggers triggers, Endpoints endpoints) {
        this.kernel = kernel;
        this.triggers = triggers;
        this.endpoints = endpoints;
    }

    /** Whether the message does not arrive now. */
    boolean intercepts(
            MessageKind kind,
            int to,
            long payload,
            long envelope,
            long sentAt,
            @Nullable Object body,
            boolean isReliable) {
        int from = Envelope.from(envelope);
        Triggers.Fate fate = triggers.onArrival(from, to, kind.traffic.kind(), sentAt, isReliable);
        for (long nanos : fate.copies()) {
            Object copy = endpoints.duplicate(kind, from, to, payload, body);
            kernel.schedule(after(nanos), EventKernel.CONTROL, kind.delivery, to, payload, envelope, sentAt, copy);
        }
        if (fate.isLost()) {
            endpoints.drop(kind, to, payload, envelope, DropReason.LOSS);
            return true;
        }
        Triggers.Kept kept = isReliable || fate.delayNanos() > 0 ? null : triggers.keep(from, to, kind.traffic.kind());
        if (kept != null) {
            Object late = kept.isCopy() ? endpoints.duplicate(kind, from, to, payload, body) : body;
            long handle = kernel.schedule(
                    kept.untilNanos(), EventKernel.CONTROL, kind.delivery, to, payload, envelope, sentAt, late);
            kept.release().accept(nanos -> kernel.move(handle, kind.delivery, nanos, kind.delivery));
            return !kept.isCopy();
        }
        Deque<Late> ahead = isReliable ? connections.get(key(to, from)) : null;
        long dueNanos = Math.max(
                after(fate.delayNanos()), ahead == null ? 0 : ahead.getLast().dueNanos());
        if (dueNanos == kernel.now()) {
            return false;
        }
        long handle =
                kernel.schedule(dueNanos, EventKernel.CONTROL, kind.delivery, to, payload, envelope, sentAt, body);
        if (isReliable) {
            Deque<Late> queue = connections.computeIfAbsent(key(to, from), none -> new ArrayDeque<>());
            while (!queue.isEmpty() && queue.getFirst().dueNanos() <= kernel.now()) {
                queue.removeFirst();
            }
            queue.add(new Late(
                    dueNanos, handle, () -> endpoints.drop(kind, to, payload, envelope, DropReason.RECEIVER_DOWN)));
        }
        return true;
    }

    private long after(long nanos) {
        return kernel.now() + Math.min(nanos, EventKernel.MAX_TIME_NANOS - kernel.now());
    }

    private static long key(int to, int from) {
        return (long) to << 32 | from;
    }

    /** What belongs to a broken connection must not reach the restarted node. */
    @Override
    public void onCrash(int node, boolean durableStateLost) {
        var broken = connections.subMap(key(node, 0), key(node + 1, 0));
        List<Late> lost = broken.values().stream().flatMap(Deque::stream).toList();
        broken.clear();
        for (Late late : lost) {
            if (kernel.cancel(late.handle())) {
                late.drop().run();
            }
        }
    }
}
