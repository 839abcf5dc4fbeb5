package io.omerta.protocol.wire;

import java.util.Arrays;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Bytes of any length. */
@API(status = API.Status.STABLE)
public final class ByteString extends Octets {
    public static final ByteString EMPTY = new ByteString(new byte[0]);

    /** From here on a string is kept as {@link Pieces}. */
    static final int LONG_BYTES = 1024;

    /** So many bytes of each end of a long string go into its hash code; a chain ends in a signature of all of it. */
    private static final int END_BYTES = 128;

    /** Empty if it is long. */
    private final byte[] few;

    /** Null unless it is long and was there from the beginning. */
    private final @Nullable Pieces given;

    private final @Nullable Source source;

    /** 0 until it is asked for. */
    private int hash;

    /** Makes the bytes of a string when somebody first looks at them. Not for use by several threads. */
    public abstract static class Source {
        private final int length;
        private @Nullable ByteString made;

        /** @param length of what it will make */
        protected Source(int length) {
            this.length = length;
        }

        /** Asked at most once. */
        protected abstract ByteString make();

        private ByteString made() {
            if (made == null) {
                ByteString bytes = make();
                if (bytes.length() != length) {
                    throw new IllegalStateException(
                            length + " bytes were announced, but " + bytes.length() + " were made");
                }
                made = bytes;
            }
            return made;
        }
    }

    ByteString(byte[] owned) {
        super(owned.length);
        boolean isLong = owned.length >= LONG_BYTES;
        this.few = isLong ? EMPTY.few : owned;
        this.given = isLong ? new Pieces(owned) : null;
        this.source = null;
    }

    private ByteString(int length, @Nullable Pieces given, @Nullable Source source) {
        super(length);
        this.few = EMPTY.few;
        this.given = given;
        this.source = source;
    }

    /**
     * The bytes of a source; they are made at once if they are few.
     *
     * @throws IllegalArgumentException if there are too many for {@link Limits}
     */
    public static ByteString deferred(Source source) {
        return source.length < LONG_BYTES ? source.made() : new ByteString(source.length, null, source);
    }

    /** What it was {@link #deferred} to, or null: who knows the source need not read the bytes. */
    public @Nullable Source source() {
        return source;
    }

    /** Null unless it is long. */
    @Nullable
    Pieces pieces() {
        return source == null ? given : source.made().pieces();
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
        Pieces pieces = pieces();
        Pieces joined = (pieces == null ? new Pieces(few) : pieces).spliced(cut, before, after);
        return joined.length < LONG_BYTES
                ? new ByteString(joined.whole())
                : new ByteString(joined.length, joined, null);
    }

    /** All bytes side by side, not to be written to. */
    byte[] octets() {
        Pieces pieces = pieces();
        return pieces == null ? few : pieces.whole();
    }

    @Override
    public int length() {
        return source != null ? source.length : given == null ? few.length : given.length;
    }

    @Override
    public void copyTo(byte[] target, int at) {
        copyTo(0, target, at);
    }

    /** Copies the bytes from a place on to a place in an array. */
    public void copyTo(int from, byte[] target, int at) {
        Pieces pieces = pieces();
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
            Pieces pieces = pieces();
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
