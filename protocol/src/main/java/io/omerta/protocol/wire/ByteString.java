package io.omerta.protocol.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Bytes of any length. */
public final class ByteString extends Octets {
    public static final ByteString EMPTY = new ByteString(new byte[0]);

    /** From here on it pays to remember {@link #lanes}: such strings are chains, which go into many messages. */
    static final int LONG_BYTES = 1024;

    /** So many bytes of each end of a long string go into its hash code; a chain ends in a signature of all of it. */
    private static final int END_BYTES = 128;

    final byte[] octets;

    /** 0 until it is asked for. */
    private int hash;

    /** Volatile, because threads share the constants of a transaction. */
    private volatile long @Nullable [] lanes;

    ByteString(byte[] owned) {
        this.octets = owned;
    }

    /** @throws IllegalArgumentException if there are too many for {@link Limits} */
    public static ByteString of(byte[] bytes) {
        Limits.requireSize(1L + Tag.lengthBytes(bytes.length) + bytes.length);
        return new ByteString(bytes.clone());
    }

    /**
     * Like {@link #of}, but without a copy.
     *
     * @param bytes owned by this value from now on
     */
    public static ByteString ofOwned(byte[] bytes) {
        Limits.requireSize(1L + Tag.lengthBytes(bytes.length) + bytes.length);
        return new ByteString(bytes);
    }

    /** See {@link StructuralHash#lanes}. */
    long[] lanes() {
        long[] known = lanes;
        if (known == null) {
            known = StructuralHash.lanes(octets, 0, octets.length, new long[4]);
            lanes = known;
        }
        return known;
    }

    @Override
    public int length() {
        return octets.length;
    }

    @Override
    public void copyTo(byte[] target, int at) {
        copyTo(0, target, at);
    }

    /** Copies the bytes from a place on to a place in an array. */
    public void copyTo(int from, byte[] target, int at) {
        System.arraycopy(octets, from, target, at, octets.length - from);
    }

    @Override
    public boolean contentEquals(byte[] bytes) {
        return Arrays.equals(octets, bytes);
    }

    @Override
    public Kind kind() {
        return Kind.BYTES;
    }

    @Override
    public int encodedBytes() {
        return encodedBytes(octets.length);
    }

    /** Length of the canonical encoding of so many bytes. */
    public static int encodedBytes(int length) {
        return 1 + Tag.lengthBytes(length) + length;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof ByteString that && Arrays.equals(octets, that.octets));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            int length = octets.length;
            hash = Long.hashCode(
                    length < LONG_BYTES
                            ? mixed(length, 0, length)
                            : mixed(mixed(length, 0, END_BYTES), length - END_BYTES, length));
        }
        return hash;
    }

    private long mixed(long before, int from, int to) {
        long words = before;
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            words = words * Words.MULTIPLIER + Words.read(octets, at);
        }
        for (; at < to; at++) {
            words = words * Words.MULTIPLIER + octets[at];
        }
        return words;
    }
}
