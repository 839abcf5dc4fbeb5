package io.omerta.protocol.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The bytes of a long string, in arrays that it shares with the strings which it was made from. Nobody writes to them. */
final class Pieces {
    /** So many bytes are put side by side to be hashed; a multiple of what the lanes take at once. */
    private static final int WINDOW_BYTES = 32 * StructuralHash.LANES_BYTES;

    final int length;
    private final byte[][] pieces;

    /** Volatile, because threads share the constants of a transaction. */
    private volatile long @Nullable [] lanes;

    Pieces(byte[]... pieces) {
        long bytes = 0;
        for (byte[] piece : pieces) {
            bytes += piece.length;
        }
        this.pieces = pieces;
        this.length = Math.toIntExact(bytes);
    }

    /** See {@link ByteString#spliced}. */
    Pieces spliced(int cut, byte[] before, byte[] after) {
        if (cut != pieces[0].length) {
            return new Pieces(before, range(cut, length), after);
        }
        byte[][] more = Arrays.copyOf(pieces, pieces.length + 1);
        more[0] = before;
        more[pieces.length] = after;
        return new Pieces(more);
    }

    /** Not to be written to. */
    byte[] whole() {
        return pieces.length == 1 ? pieces[0] : range(0, length);
    }

    /** A copy of the bytes between two places. */
    byte[] range(int from, int to) {
        byte[] bytes = new byte[to - from];
        copy(from, to, bytes, 0);
        return bytes;
    }

    void copy(int from, int to, byte[] target, int at) {
        int begin = 0;
        for (int i = 0; i < pieces.length && begin < to; i++) {
            int first = Math.max(from, begin);
            int end = Math.min(to, begin + pieces[i].length);
            if (first < end) {
                System.arraycopy(pieces[i], first - begin, target, at + first - from, end - first);
            }
            begin += pieces[i].length;
        }
    }

    /** See {@link StructuralHash#pour}. They are remembered: such strings are chains, which go into many messages. */
    long[] lanes() {
        long[] known = lanes;
        if (known == null) {
            known = StructuralHash.emptied(new long[4]);
            byte[] window = new byte[WINDOW_BYTES];
            int filled = 0;
            for (byte[] piece : pieces) {
                for (int at = 0; at < piece.length; ) {
                    int bytes = Math.min(piece.length - at, window.length - filled);
                    System.arraycopy(piece, at, window, filled, bytes);
                    at += bytes;
                    filled = (filled + bytes) % window.length;
                    if (filled == 0) {
                        StructuralHash.pour(window, 0, window.length, known);
                    }
                }
            }
            StructuralHash.pour(window, 0, filled, known);
            lanes = known;
        }
        return known;
    }
}
