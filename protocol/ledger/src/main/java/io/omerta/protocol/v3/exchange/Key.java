package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;

/**
 * A statement's place in the order of reconciliation. Everything that a statement names comes before it, so a node that fetches in this
 * order can take each statement at once.
 *
 * @param rank a logical clock: above that of all that the statement names, and at least the minute that it claims. So a newcomer gets
 *     each seal soon after what it seals, and holds little that is unsealed. Testimony has 0.
 */
public record Key(int rank, Hash id) implements Comparable<Key> {
    /** Leaves as many ranks again for what follows a statement with a false time. */
    private static final long MINUTE_MAX = Integer.MAX_VALUE / 2;

    static Key of(Statement statement, int highestNamedRank) {
        if (statement.kind() == Kind.TESTIMONY) {
            return new Key(0, statement.id());
        }
        long minute = Math.min(statement.claimedMillis() / 60_000, MINUTE_MAX);
        return new Key((int) Math.min(Math.max(highestNamedRank + 1L, minute), Integer.MAX_VALUE), statement.id());
    }

    /** The first 16 of 32 hexadecimal digits: eight of the rank, then the beginning of the id. */
    long high() {
        return (long) rank << 32 | Long.reverseBytes(id.word(0)) >>> 32;
    }

    long low() {
        return Long.reverseBytes(id.word(0)) << 32 | Long.reverseBytes(id.word(1)) >>> 32;
    }

    @Override
    public int compareTo(Key other) {
        return rank == other.rank ? id.compareTo(other.id) : Integer.compare(rank, other.rank);
    }
}
