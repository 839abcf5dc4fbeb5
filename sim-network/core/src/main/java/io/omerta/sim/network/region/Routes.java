package io.omerta.sim.network.region;

import java.util.AbstractList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The paths between the regions of a topology. As a list it is the matrix of their delays in milliseconds, whose entries are
 * computed on demand: 10,000 regions have too many pairs to store. Safe for any thread; equal only to itself.
 */
@API(status = API.Status.STABLE)
public abstract class Routes extends AbstractList<List<Double>> {
    /** The arcs of the path between two regions, in order; not to be changed. An arc is one direction of an edge. */
    public abstract int[] path(int from, int to);

    /** Number of arcs. */
    public abstract int arcs();

    /** Capacity of an arc; infinite if it has no limit. */
    public abstract double bitsPerSecond(int arc);

    /** Delay of an arc, which says when a message reaches the queues after it. By default it reaches all at once. */
    public double arcDelayMillis(int arc) {
        return 0;
    }

    /** One-way delay of a path. */
    public abstract double delayMillis(int from, int to);

    /** Probability that some arc of a path loses a message. */
    public abstract double loss(int from, int to);

    /** No path is shorter than this. */
    public abstract double leastDelayMillis();

    /** Whether any arc loses messages. */
    public abstract boolean hasLoss();

    /** Whether any arc has a capacity. */
    public abstract boolean hasCapacities();

    @Override
    public List<Double> get(int from) {
        return new AbstractList<>() {
            @Override
            public Double get(int to) {
                return delayMillis(from, to);
            }

            @Override
            public int size() {
                return Routes.this.size();
            }
        };
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public final int hashCode() {
        return arcs();
    }

    @Override
    public String toString() {
        return "routes between " + size() + " regions";
    }
}
