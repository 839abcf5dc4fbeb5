package io.omerta.node.host;

import java.util.ArrayDeque;

/** Messages that wait until entries of the journal are durable. */
final class HeldMessages {
    /** @param entries how many entries, of all that were ever appended, must be durable before it leaves */
    private record Held(long entries, int to, byte[] payload) {}

    private final ArrayDeque<Held> held = new ArrayDeque<>();

    void add(long entries, int to, byte[] payload) {
        held.add(new Held(entries, to, payload));
    }

    int size() {
        return held.size();
    }

    /** Whether there is one that need not wait any more. */
    boolean isDue(long durableEntries) {
        return !held.isEmpty() && held.element().entries() <= durableEntries;
    }

    /** Gives away all that need not wait any more, in the order in which they were sent. */
    void release(long durableEntries, Carrier carrier) {
        while (isDue(durableEntries)) {
            Held next = held.remove();
            carrier.send(next.to(), next.payload());
        }
    }
}
