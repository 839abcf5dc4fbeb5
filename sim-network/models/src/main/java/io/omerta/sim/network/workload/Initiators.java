package io.omerta.sim.network.workload;

import io.omerta.sim.network.Network;
import io.omerta.sim.random.RandomStream;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Who begins something that the workload lets happen at a time of its own: never a node that is down or paused. */
public final class Initiators {
    public static final int NOBODY = -1;

    private final Network network;
    private final RandomStream substitutes;
    private final IntPredicate willing;

    /** @param substitutes a stream for nothing else, so that a fault changes no other luck */
    public Initiators(Network network, RandomStream substitutes) {
        this(network, substitutes, node -> true);
    }

    /** @param willing whether a node ever begins something */
    public Initiators(Network network, RandomStream substitutes, IntPredicate willing) {
        this.network = network;
        this.substitutes = substitutes;
        this.willing = willing;
    }

    /** The node that was drawn if it can, else any other that can, or {@link #NOBODY}. */
    public int of(int drawn) {
        if (can(drawn)) {
            return drawn;
        }
        int[] others = IntStream.range(0, network.nodes()).filter(this::can).toArray();
        return others.length == 0 ? NOBODY : others[substitutes.nextInt(others.length)];
    }

    private boolean can(int node) {
        return network.isAwake(node) && willing.test(node);
    }
}
