package io.omerta.sim.network;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import org.jspecify.annotations.Nullable;

/**
 * The streams of all nodes for some purposes, each made at its first draw: most are never drawn from. Those of one node lie side by
 * side.
 */
final class NodeStreams {
    private final RandomStreams streams;
    private final String[] purposes;
    private final @Nullable RandomStream[] made;

    NodeStreams(RandomStreams streams, int nodes, String... purposes) {
        this.streams = streams;
        this.purposes = purposes;
        this.made = new RandomStream[Math.multiplyExact(nodes, purposes.length)];
    }

    /** @param purpose its place among those given */
    RandomStream of(int node, int purpose) {
        RandomStream stream = made[node * purposes.length + purpose];
        return stream == null ? make(node, purpose) : stream;
    }

    private RandomStream make(int node, int purpose) {
        RandomStream stream = streams.stream(purposes[purpose], node);
        made[node * purposes.length + purpose] = stream;
        return stream;
    }
}
