package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.NodeControl.PathTest;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Routes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rates of all access links and edges. Without contention it also estimates the waits that are left out. */
final class Links {
    private static final int[] NO_ARCS = {};
    private static final double NANOS_PER_SECOND_BY_BITS_PER_BYTE = 8e9;

    /** Skipped waits are estimated from the first nodes only, whose links stay in the processor's cache. */
    private static final int MOST_WATCHED_NODES = 1 << 14;

    private final NodePopulation population;
    private final double[] uploadNanosPerByte;
    private final double[] downloadNanosPerByte;
    private final long[] uplinkFree;
    private final long[] downlinkFree;

    /** Null unless edges have capacities. */
    private final @Nullable Routes routes;

    private final long[] arcFree;

    // Without contention: the waits that were left out.
    private long messages;
    private double skippedNanos;
    private long longestSkippedNanos;
    private int longestFrom;
    private int longestTo;
    private long longestInterruptedNanos;

    /** By watched node: the receiver of the last message that took time on its uplink. */
    private final int[] lastReceiver;

    Links(NodePopulation population) {
        int nodes = population.nodes();
        this.population = population;
        this.uploadNanosPerByte = new double[nodes];
        this.downloadNanosPerByte = new double[nodes];
        this.uplinkFree = new long[nodes];
        this.downlinkFree = new long[nodes];
        this.lastReceiver = new int[Math.min(nodes, MOST_WATCHED_NODES)];
        Routes all = population.preset().routes();
        this.routes = all != null && all.hasCapacities() ? all : null;
        this.arcFree = new long[routes == null ? 0 : routes.arcs()];
        for (int node = 0; node < nodes; node++) {
            setRates(node, 1, 0);
        }
    }

    /**
     * Lets the links of a node run at a fraction of their rate.
     *
     * @param factor in (0, 1]
     */
    void setRates(int node, double factor, long now) {
        double upload = uploadNanosPerByte[node];
        double download = downloadNanosPerByte[node];
        uploadNanosPerByte[node] = NANOS_PER_SECOND_BY_BITS_PER_BYTE / (population.uploadBitsPerSecond(node) * factor);
        downloadNanosPerByte[node] =
                NANOS_PER_SECOND_BY_BITS_PER_BYTE / (population.downloadBitsPerSecond(node) * factor);
        uplinkFree[node] = rescaled(uplinkFree[node], now, upload, uploadNanosPerByte[node]);
        downlinkFree[node] = rescaled(downlinkFree[node], now, download, downloadNanosPerByte[node]);
    }

    /** When a transmission ends whose bytes take another time from some moment on. */
    static long rescaled(long end, long since, double oldNanosPerByte, double newNanosPerByte) {
        return end <= since ? end : since + nanos((double) (end - since) / oldNanosPerByte, newNanosPerByte);
    }

    int nodes() {
        return population.nodes();
    }

    /** Null unless edges have capacities. */
    @Nullable
    Routes routes() {
        return routes;
    }

    /** The arcs between two nodes; none unless edges have capacities. */
    int[] path(int from, int to) {
        return routes == null ? NO_ARCS : routes.path(population.regionOf(from), population.regionOf(to));
    }

    double uploadNanosPerByte(int node) {
        return uploadNanosPerByte[node];
    }

    double downloadNanosPerByte(int node) {
        return downloadNanosPerByte[node];
    }

    /** 0 for an arc without a limit. */
    double arcNanosPerByte(int arc) {
        return NANOS_PER_SECOND_BY_BITS_PER_BYTE
                / Objects.requireNonNull(routes).bitsPerSecond(arc);
    }

    double slowestNanosPerByte(int from, int to) {
        double slowest = Math.max(uploadNanosPerByte[from], downloadNanosPerByte[to]);
        for (int arc : path(from, to)) {
            slowest = Math.max(slowest, arcNanosPerByte(arc));
        }
        return slowest;
    }

    /**
     * Accounts for a message that has every link to itself. The longest backlog on its path is the wait that is left out.
     *
     * @param start when it leaves its sender
     * @return its transmission time on the slowest link
     */
    long crossAlone(int from, int to, int sizeBytes, long now, long start) {
        long begin = start;
        long up = sizeBytes == 0 ? 0 : nanos(sizeBytes, uploadNanosPerByte[from]);
        long down = sizeBytes == 0 ? 0 : nanos(sizeBytes, downloadNanosPerByte[to]);
        long slowest = Math.max(up, down);
        for (int arc : path(from, to)) {
            long busy = nanos(sizeBytes, arcNanosPerByte(arc));
            begin = Math.max(begin, book(arcFree, arc, now, busy));
            slowest = Math.max(slowest, busy);
        }
        if (from < MOST_WATCHED_NODES) {
            messages++;
            if (up > 0) {
                lastReceiver[from] = to;
            }
            begin = Math.max(begin, book(uplinkFree, from, now, up));
        }
        if (to < MOST_WATCHED_NODES) {
            begin = Math.max(begin, book(downlinkFree, to, now, down));
        }
        skippedNanos += (double) (begin - start);
        if (begin - start > longestSkippedNanos) {
            longestSkippedNanos = begin - start;
            longestFrom = from;
            longestTo = to;
        }
        return slowest;
    }

    /** Takes the next turn on a link; gives the time at which it begins. */
    private static long book(long[] free, int link, long now, long busyNanos) {
        long begin = Math.max(now, free[link]);
        free[link] = begin + busyNanos;
        return begin;
    }

    SkippedQueueing skippedQueueing() {
        return new SkippedQueueing(skippedNanos / Math.max(1, messages), longestSkippedNanos, longestFrom, longestTo);
    }

    /** A fault would have stopped what the node still had to upload. */
    void noteInterruption(int node, long now) {
        longestInterruptedNanos = Math.max(longestInterruptedNanos, uplinkFree[node] - now);
    }

    void noteCut(PathTest cut, long now) {
        for (int node = 0; node < lastReceiver.length; node++) {
            if (cut.covers(node, lastReceiver[node])) {
                noteInterruption(node, now);
            }
        }
    }

    long longestInterruptedNanos() {
        return longestInterruptedNanos;
    }

    /** Forgets the backlog at both links of a node. */
    void clear(int node, long now) {
        uplinkFree[node] = now;
        downlinkFree[node] = now;
    }

    static long nanos(double bytes, double nanosPerByte) {
        return Math.min(Math.round(bytes * nanosPerByte), EventKernel.MAX_TIME_NANOS);
    }
}
