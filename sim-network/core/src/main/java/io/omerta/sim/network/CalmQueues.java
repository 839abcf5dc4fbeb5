package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import org.jspecify.annotations.Nullable;

/**
 * Queued datagrams in a run without faults and edges. No turn can change there, so a link needs only the time at which it is free.
 * The trace equals that of the {@link LinkScheduler}, at half the cost.
 */
final class CalmQueues {
    private final EventKernel kernel;
    private final Links links;
    private final PathDraws draws;
    private final Endpoints endpoints;
    private final long bufferNanos;
    private final long[] uplinkFree;
    private final long[] downlinkFree;

    CalmQueues(EventKernel kernel, Links links, PathDraws draws, Endpoints endpoints, long bufferNanos) {
        this.kernel = kernel;
        this.links = links;
        this.draws = draws;
        this.endpoints = endpoints;
        this.bufferNanos = bufferNanos;
        this.uplinkFree = new long[links.nodes()];
        this.downlinkFree = new long[links.nodes()];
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
        uplinkFree[from] = start + Links.nanos(Envelope.sizeBytes(envelope), links.uploadNanosPerByte(from));
        if (lost) {
            return endpoints.drop(kind, to, payload, envelope, DropReason.LOSS);
        }
        long entry = Math.max(start, uplinkFree[from] - downloadNanos(to, envelope)) + delayNanos;
        kernel.schedule(entry, from + 1, kind.downlink, to, payload, envelope, sentAt, body);
        return true;
    }

    void enterDownlink(MessageKind kind, int to, long payload, long envelope, long sentAt, @Nullable Object body) {
        long start = Math.max(kernel.now(), downlinkFree[to]);
        if (start - kernel.now() > bufferNanos) {
            endpoints.drop(kind, to, payload, envelope, DropReason.QUEUE_FULL);
        } else {
            downlinkFree[to] = start + downloadNanos(to, envelope);
            kernel.schedule(downlinkFree[to], to + 1, kind.delivery, to, payload, envelope, sentAt, body);
        }
    }

    private long downloadNanos(int to, long envelope) {
        return Links.nanos(Envelope.sizeBytes(envelope), links.downloadNanosPerByte(to));
    }

    /** Datagrams of a kind that have not reached their downlink. */
    long queued(MessageKind kind) {
        long[] count = {0};
        kernel.forEachPending(kind.downlink, (handle, time, source, to, a, b, c, body) -> count[0]++);
        return count[0];
    }
}
