package io.omerta.node.transfer;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A message in an {@link Outbox}, and how far it has come. */
final class Outgoing {
    final Lane lane;
    final byte[] content;
    final long expiry;
    final BitSet arrived = new BitSet();
    long number;

    /** Order of the last sending of each piece; 0 if it is not on its way. */
    long[] orders = new long[0];

    /** When each piece was last sent. */
    long[] sentAt = orders;

    /** The last transmission of each piece that was taken for lost; null until there is one. */
    private InFlight.Piece @Nullable [] presumedLost;

    /** The first piece that was never sent. */
    int next;

    Outgoing(Lane lane, byte[] content, long expiry) {
        this.lane = lane;
        this.content = content;
        this.expiry = expiry;
    }

    void begin(long newNumber) {
        number = newNumber;
        orders = new long[Fragment.count(content.length)];
        sentAt = new long[orders.length];
        presumedLost = null;
        arrived.clear();
        next = 0;
    }

    void presumeLost(InFlight.Piece piece) {
        if (presumedLost == null) {
            presumedLost = new InFlight.Piece[orders.length];
        }
        presumedLost[piece.index()] = piece;
    }

    InFlight.@Nullable Piece presumedLost(int index) {
        return presumedLost == null ? null : presumedLost[index];
    }

    boolean isWhollySent() {
        return next == orders.length;
    }
}
