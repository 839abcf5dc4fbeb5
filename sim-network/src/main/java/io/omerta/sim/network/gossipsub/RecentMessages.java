package io.omerta.sim.network.gossipsub;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** What each node gossips of: the messages that it has got lately, however old they were by then. */
final class RecentMessages {
    private final long windowNanos;
    private final List<Deque<Seen>> byNode = new ArrayList<>();
    private long lastNanos;

    /** A message as it came to a node, over so many hops. */
    record Seen(int message, int hops, long atNanos) {}

    /** @param windowNanos for how long a message is recent */
    RecentMessages(int nodes, long windowNanos) {
        this.windowNanos = windowNanos;
        for (int node = 0; node < nodes; node++) {
            byNode.add(new ArrayDeque<>());
        }
    }

    void add(int node, Seen seen) {
        byNode.get(node).add(seen);
        lastNanos = seen.atNanos();
    }

    /** The oldest first. */
    Seen[] of(int node, long nowNanos) {
        Deque<Seen> own = byNode.get(node);
        while (!own.isEmpty() && own.getFirst().atNanos() < nowNanos - windowNanos) {
            own.removeFirst();
        }
        return own.toArray(Seen[]::new);
    }

    void forget(int node) {
        byNode.get(node).clear();
    }

    /** Whether no node has any. */
    boolean areOver(long nowNanos) {
        return lastNanos < nowNanos - windowNanos;
    }
}
