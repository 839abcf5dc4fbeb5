package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import org.jspecify.annotations.Nullable;

/**
 * Queued datagrams in a run without faults and edges. No turn can change there, so a link needs only the time at which it is free.
 * Datagrams arrive when they would under the {@link LinkScheduler}. One whose downlink looks free {@linkplain Reservations reserves}
 * its turn and is scheduled to arrive, so where no link is busy the trace is that of {@link Contention#NONE}.
 */
final class CalmQueues {
    private final EventKernel kernel;
    private final Links links;
    private final PathDraws draws;
    private final Endpoints endpoints;
    private final long bufferNanos;
    private final long[] uplinkFree;
    private final long[] downlinkFree;
    private final Reservations reservations;
    private final Reservations.Displaced queueAfterAll = this::queueAfterAll;

    /** The latest of {@link #downlinkFree}, which spares a large network a cache miss for each datagram. */
    private long allFree;

    private long longestWaitNanos;

    CalmQueues(EventKernel kernel, Links links, PathDraws draws, Endpoints endpoints, long bufferNanos) {
        this.kernel = kernel;
        this.links = links;
        this.draws = draws;
        this.endpoints = endpoints;
        this.bufferNanos = bufferNanos;
        this.uplinkFree = new long[links.nodes()];
        this.downlinkFree = new long[links.nodes()];
        this.reservations = new Reservations(links.nodes());
    }

    boolean send(
            MessageKind kind, int to, long payload, long envelope, @Nullable Object body, long sentAt, long readyAt) {
        int from = Envelope.from(envelope);
        long delayNanos = draws.delayNanos(from, to);
        boolean lost = draws.isLost(from, to);
        long start = Math.max(readyAt, uplinkFree[from]);
        if (start - readyAt > bufferNanos) {
            return endpoints.drop(kind, to, payload, envelope, DropReason.QUEUE_FULL);
        }
        longestWaitNanos = Math.max(longestWaitNanos, start - readyAt);
        uplinkFree[from] = start + Links.nanos(Envelope.sizeBytes(envelope), links.uploadNanosPerByte(from));
        if (lost) {
            return endpoints.drop(kind, to, payload, envelope, DropReason.LOSS);
        }
        long nanos = downloadNanos(to, envelope);
        long entry = Math.max(start, uplinkFree[from] - nanos) + delayNanos;
        if ((entry >= allFree || entry >= downlinkFree[to])
                && reservations.isFree(to, entry, entry + nanos, kernel.now())) {
            long event = kernel.schedule(entry + nanos, from + 1, kind.delivery, to, payload, envelope, sentAt, body);
            reservations.add(to, entry, entry + nanos, event, kind.index);
            return true;
        }
        kernel.schedule(entry, from + 1, kind.downlink, to, payload, envelope, sentAt, body);
        return true;
    }

    void enterDownlink(MessageKind kind, int to, long payload, long envelope, long sentAt, @Nullable Object body) {
        long now = kernel.now();
        long start = Math.max(reservations.servedUntil(to, now), downlinkFree[to]);
        if (start - now > bufferNanos) {
            endpoints.drop(kind, to, payload, envelope, DropReason.QUEUE_FULL);
            return;
        }
        longestWaitNanos = Math.max(longestWaitNanos, start - now);
        long end = start + downloadNanos(to, envelope);
        downlinkFree[to] = end;
        allFree = Math.max(allFree, end);
        kernel.schedule(end, Envelope.from(envelope) + 1, kind.delivery, to, payload, envelope, sentAt, body);
        reservations.displace(to, now, end, queueAfterAll);
    }

    private void queueAfterAll(long entryNanos, long event, int kindIndex) {
        MessageKind kind = endpoints.kind(kindIndex);
        kernel.move(event, kind.delivery, entryNanos, kind.downlink);
    }

    private long downloadNanos(int to, long envelope) {
        return Links.nanos(Envelope.sizeBytes(envelope), links.downloadNanosPerByte(to));
    }

    long longestWaitNanos() {
        return longestWaitNanos;
    }

    /** Datagrams of a kind that have not reached their downlink. */
    long queued(MessageKind kind) {
        long[] count = {0};
        kernel.forEachPending(kind.downlink, (handle, time, source, to, a, b, c, body) -> count[0]++);
        return count[0];
    }
}
