package io.omerta.node.transfer;

import java.util.BitSet;

/** A message in an {@link Outbox}, and how far it has come. */
final class Outgoing {
    final Lane lane;
    final byte[] content;
    final long expiry;
    final BitSet arrived = new BitSet();
    long number;

    /** Order of the last sending of each piece; 0 if it is not on its way. */
    long[] orders = new long[0];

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
        arrived.clear();
        next = 0;
    }

    boolean isWhollySent() {
        return next == orders.length;
    }
}
