package io.omerta.protocol.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Bytes of any length. */
public final class ByteString extends Octets {
    public static final ByteString EMPTY = new ByteString(new byte[0]);

    /** From here on a string is kept as {@link Pieces}. */
    private static final int LONG_BYTES = 1024;

    /** So many bytes of each end of a long string go into its hash code; a chain ends in a signature of all of it. */
    private static final int END_BYTES = 128;

    /** Empty if it is long. */
    private final byte[] few;

    /** Null unless it is long. */
    final @Nullable Pieces pieces;

    /** 0 until it is asked for. */
    private int hash;

    ByteString(byte[] owned) {
        super(owned.length);
        boolean isLong = owned.length >= LONG_BYTES;
        this.few = isLong ? EMPTY.few : owned;
        this.pieces = isLong ? new Pieces(owned) : null;
    }

    private ByteString(Pieces pieces) {
        super(pieces.length);
        this.few = EMPTY.few;
        this.pieces = pieces;
    }

    /** @throws IllegalArgumentException if there are too many for {@link Limits} */
    public static ByteString of(byte[] bytes) {
        return new ByteString(bytes.clone());
    }

    /**
     * Like {@link #of}, but without a copy.
     *
     * @param bytes owned by this value from now on
     */
    public static ByteString ofOwned(byte[] bytes) {
        return new ByteString(bytes);
    }

    /**
     * This string without its first bytes, between two others. A long string shares what it has with the result, and so does the
     * result with the next one if {@code before} is cut off again.
     *
     * @param cut how many bytes are left out, at most all
     * @param before owned by the result from now on, like {@code after}
     * @throws IllegalArgumentException if there would be too many for {@link Limits}
     */
    public ByteString spliced(int cut, byte[] before, byte[] after) {
        Pieces joined = (pieces == null ? new Pieces(few) : pieces).spliced(cut, before, after);
        return joined.length < LONG_BYTES ? new ByteString(joined.whole()) : new ByteString(joined);
    }

    /** All bytes side by side, not to be written to. */
    byte[] octets() {
        return pieces == null ? few : pieces.whole();
    }

    @Override
    public int length() {
        return pieces == null ? few.length : pieces.length;
    }

    @Override
    public void copyTo(byte[] target, int at) {
        copyTo(0, target, at);
    }

    /** Copies the bytes from a place on to a place in an array. */
    public void copyTo(int from, byte[] target, int at) {
        if (pieces == null) {
            System.arraycopy(few, from, target, at, few.length - from);
        } else {
            pieces.copy(from, pieces.length, target, at);
        }
    }

    @Override
    public boolean contentEquals(byte[] bytes) {
        return length() == bytes.length && Arrays.equals(octets(), bytes);
    }

    /** Length of the canonical encoding of so many bytes. */
    public static int encodedBytes(int length) {
        return 1 + Tag.lengthBytes(length) + length;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof ByteString that
                        && length() == that.length()
                        && Arrays.equals(octets(), that.octets()));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            int length = length();
            hash = Long.hashCode(
                    pieces == null
                            ? mixed(length, few)
                            : mixed(
                                    mixed(length, pieces.range(0, END_BYTES)),
                                    pieces.range(length - END_BYTES, length)));
        }
        return hash;
    }

    private static long mixed(long before, byte[] octets) {
        long words = before;
        int at = 0;
        for (; at <= octets.length - Long.BYTES; at += Long.BYTES) {
            words = words * Words.MULTIPLIER + Words.read(octets, at);
        }
        for (; at < octets.length; at++) {
            words = words * Words.MULTIPLIER + octets[at];
        }
        return words;
    }
}
