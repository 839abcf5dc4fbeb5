package io.omerta.sim.network;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import org.jspecify.annotations.Nullable;

/** The streams of all nodes for one purpose, each made at its first draw: most are never drawn from. */
final class NodeStreams {
    private final RandomStreams streams;
    private final String purpose;
    private final @Nullable RandomStream[] made;

    NodeStreams(RandomStreams streams, String purpose, int nodes) {
        this.streams = streams;
        this.purpose = purpose;
        this.made = new RandomStream[nodes];
    }

    RandomStream of(int node) {
        RandomStream stream = made[node];
        if (stream == null) {
            stream = streams.stream(purpose, node);
            made[node] = stream;
        }
        return stream;
    }
}
