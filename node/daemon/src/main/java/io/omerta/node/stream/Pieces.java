package io.omerta.node.stream;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/** Bytes in order, kept in the arrays that they came in. Small ones are gathered, so that many cost no more than few. */
final class Pieces {
    /** What Java spends on an array and on its place in a collection. */
    static final int OVERHEAD_BYTES = 80;

    private static final int SMALL_BYTES = 4 << 10;
    private static final int GATHERED_BYTES = 16 << 10;

    private static final class Piece {
        final byte[] array;
        final boolean own;
        int from;
        int to;

        Piece(byte[] array, int from, int to, boolean own) {
            this.array = array;
            this.from = from;
            this.to = to;
            this.own = own;
        }
    }

    private final Deque<Piece> pieces = new ArrayDeque<>();
    private int bytes;
    private long heldBytes;

    int bytes() {
        return bytes;
    }

    /** The memory that they take: an array stays as long as a byte of it does. */
    long heldBytes() {
        return heldBytes;
    }

    private void keep(Piece piece) {
        pieces.addLast(piece);
        heldBytes += piece.array.length + OVERHEAD_BYTES;
    }

    /** @param array not changed afterwards */
    void add(byte[] array, int from, int to) {
        int length = to - from;
        bytes += length;
        if (length >= SMALL_BYTES) {
            keep(new Piece(array, from, to, false));
            return;
        }
        Piece last = pieces.peekLast();
        if (last == null || !last.own || last.array.length - last.to < length) {
            // The first small piece after silence gets no more than it needs.
            last = new Piece(new byte[pieces.isEmpty() ? length : GATHERED_BYTES], 0, 0, true);
            keep(last);
        }
        System.arraycopy(array, from, last.array, last.to, length);
        last.to += length;
    }

    /** Copies bytes without taking them. */
    void copy(int skip, int length, ByteBuffer to) {
        int before = skip;
        int left = length;
        for (Iterator<Piece> i = pieces.iterator(); left > 0; ) {
            Piece piece = i.next();
            int there = piece.to - piece.from;
            if (before >= there) {
                before -= there;
                continue;
            }
            int now = Math.min(left, there - before);
            to.put(piece.array, piece.from + before, now);
            left -= now;
            before = 0;
        }
    }

    void drop(int length) {
        int left = length;
        while (left > 0) {
            Piece first = pieces.getFirst();
            int now = Math.min(left, first.to - first.from);
            first.from += now;
            left -= now;
            if (first.from == first.to) {
                heldBytes -= pieces.removeFirst().array.length + OVERHEAD_BYTES;
            }
        }
        bytes -= length;
    }
}
