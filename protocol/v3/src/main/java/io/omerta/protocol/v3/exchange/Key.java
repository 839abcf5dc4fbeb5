package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.wire.Hash;

/**
 * A statement's place in the order of reconciliation. Everything that a statement names comes before it, so a node that fetches in this
 * order can take each statement at once.
 *
 * @param depth 0 for testimony; otherwise one more than that of the deepest statement that it names
 */
public record Key(int depth, Hash id) implements Comparable<Key> {
    static final int DEPTH_MAX = (1 << 24) - 1;

    /** Fifteen hexadecimal digits: six of the depth, then nine of the id. */
    long position() {
        return (long) depth << 36 | Long.reverseBytes(id.firstWord()) >>> 28;
    }

    @Override
    public int compareTo(Key other) {
        return depth == other.depth ? id.compareTo(other.id) : Integer.compare(depth, other.depth);
    }
}
