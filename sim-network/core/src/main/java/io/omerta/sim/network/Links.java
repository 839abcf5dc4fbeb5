package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Routes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rates of all access links and edges. */
final class Links {
    private static final int[] NO_ARCS = {};
    private static final double NANOS_PER_SECOND_BY_BITS_PER_BYTE = 8e9;

    private final NodePopulation population;
    private final double[] uploadNanosPerByte;
    private final double[] downloadNanosPerByte;

    /** Null unless edges have capacities. */
    private final @Nullable Routes routes;

    Links(NodePopulation population) {
        int nodes = population.nodes();
        this.population = population;
        this.uploadNanosPerByte = new double[nodes];
        this.downloadNanosPerByte = new double[nodes];
        Routes all = population.preset().routes();
        this.routes = all != null && all.hasCapacities() ? all : null;
        for (int node = 0; node < nodes; node++) {
            setRates(node, 1);
        }
    }

    /**
     * Lets the links of a node run at a fraction of their rate.
     *
     * @param factor in (0, 1]
     */
    void setRates(int node, double factor) {
        uploadNanosPerByte[node] = NANOS_PER_SECOND_BY_BITS_PER_BYTE / (population.uploadBitsPerSecond(node) * factor);
        downloadNanosPerByte[node] =
                NANOS_PER_SECOND_BY_BITS_PER_BYTE / (population.downloadBitsPerSecond(node) * factor);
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

    /** The transmission time of a message that has every link to itself. */
    long aloneNanos(int from, int to, int sizeBytes) {
        return sizeBytes == 0 ? 0 : nanos(sizeBytes, slowestNanosPerByte(from, to));
    }

    static long nanos(double bytes, double nanosPerByte) {
        return Math.min(Math.round(bytes * nanosPerByte), EventKernel.MAX_TIME_NANOS);
    }
}
