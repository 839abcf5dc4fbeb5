package io.omerta.node.transfer;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** A message of which some pieces have come. It takes room for these alone, however long it is said to be. */
final class Partial {
    /** What Java spends on a message and on a piece beside their content. */
    private static final int OVERHEAD_BYTES = 384;

    private static final int PIECE_OVERHEAD_BYTES = 64;

    final int bytes;
    final long begunAt;

    private final Map<Integer, byte[]> pieces = new HashMap<>();
    private final BitSet arrived = new BitSet();
    private int heldBytes = OVERHEAD_BYTES;
    private long touchedAt;

    Partial(int bytes, long now) {
        this.bytes = bytes;
        this.begunAt = now;
    }

    /** Takes a piece; gives by how many bytes that makes it larger. */
    int add(Fragment fragment, long now) {
        touchedAt = now;
        if (arrived.get(fragment.index())) {
            return 0;
        }
        byte[] piece = fragment.copy();
        pieces.put(fragment.index(), piece);
        arrived.set(fragment.index());
        heldBytes += piece.length + PIECE_OVERHEAD_BYTES;
        return piece.length + PIECE_OVERHEAD_BYTES;
    }

    boolean isWhole() {
        return pieces.size() == Fragment.count(bytes);
    }

    byte[] whole() {
        byte[] message = new byte[bytes];
        pieces.forEach((index, piece) -> System.arraycopy(piece, 0, message, index * Fragment.BYTES, piece.length));
        return message;
    }

    Receipt receipt(long message) {
        int below = arrived.nextClearBit(0);
        return new Receipt(message, below, arrived.get(below, Math.max(below, arrived.length())));
    }

    int heldBytes() {
        return heldBytes;
    }

    long touchedAt() {
        return touchedAt;
    }
}
