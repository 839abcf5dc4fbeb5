package io.omerta.protocol.wire;

import java.util.Arrays;
import java.util.HexFormat;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A signature. Of whom and over what is known from the context. */
@API(status = API.Status.STABLE)
public abstract sealed class Signature extends Octets {
    public static final int BYTES = 64;

    private Signature() {
        super(Kind.SIGNATURE, BYTES);
    }

    /** @throws IllegalArgumentException if there are not exactly {@link #BYTES} bytes */
    public static Signature of(byte[] bytes) {
        return read(Words.requireLength("signature", BYTES, bytes), 0);
    }

    /** The signature whose bytes are those of eight words, least significant byte first. */
    public static Signature ofWords(long w0, long w1, long w2, long w3, long w4, long w5, long w6, long w7) {
        return new Made(w0, w1, w2, w3, w4, w5, w6, w7);
    }

    /** @throws IllegalArgumentException if the text is not exactly {@link #BYTES} pairs of hexadecimal digits */
    public static Signature ofHex(String hex) {
        return of(HexFormat.of().parseHex(hex));
    }

    static Signature read(byte[] bytes, int at) {
        return new Made(
                Words.read(bytes, at),
                Words.read(bytes, at + 8),
                Words.read(bytes, at + 16),
                Words.read(bytes, at + 24),
                Words.read(bytes, at + 32),
                Words.read(bytes, at + 40),
                Words.read(bytes, at + 48),
                Words.read(bytes, at + 56));
    }

    abstract Made made();

    /**
     * An equal signature that holds on to no other value. Who takes a signature out of the struct that it covers asks for this:
     * else each message of a conversation could keep the one before it, without end.
     */
    public final Signature detached() {
        return made();
    }

    /** Whether it is the signature of these words. */
    public final boolean hasWords(long v0, long v1, long v2, long v3, long v4, long v5, long v6, long v7) {
        Made own = made();
        return own.w0 == v0
                && own.w1 == v1
                && own.w2 == v2
                && own.w3 == v3
                && own.w4 == v4
                && own.w5 == v5
                && own.w6 == v6
                && own.w7 == v7;
    }

    @Override
    public final boolean equals(Object other) {
        return this == other || (other instanceof Signature that && hasWordsOf(that.made()));
    }

    private boolean hasWordsOf(Made that) {
        return hasWords(that.w0, that.w1, that.w2, that.w3, that.w4, that.w5, that.w6, that.w7);
    }

    @Override
    public final int hashCode() {
        Made own = made();
        return Words.mixed(own.w0, own.w1, own.w2, own.w3) ^ Long.hashCode(own.w4);
    }

    @Override
    public final int length() {
        return BYTES;
    }

    @Override
    public final void copyTo(byte[] target, int at) {
        Made own = made();
        Words.write(target, at, own.w0);
        Words.write(target, at + 8, own.w1);
        Words.write(target, at + 16, own.w2);
        Words.write(target, at + 24, own.w3);
        Words.write(target, at + 32, own.w4);
        Words.write(target, at + 40, own.w5);
        Words.write(target, at + 48, own.w6);
        Words.write(target, at + 56, own.w7);
    }

    /** The order of the bytes. */
    final int order(Signature that) {
        int byFirst = Words.order(made().w0, that.made().w0);
        return byFirst != 0 ? byFirst : Arrays.compareUnsigned(toByteArray(), that.toByteArray());
    }

    /** One whose bytes are there, held as those of {@link Words} are. */
    static final class Made extends Signature {
        final long w0;
        final long w1;
        final long w2;
        final long w3;
        final long w4;
        final long w5;
        final long w6;
        final long w7;

        private Made(long w0, long w1, long w2, long w3, long w4, long w5, long w6, long w7) {
            this.w0 = w0;
            this.w1 = w1;
            this.w2 = w2;
            this.w3 = w3;
            this.w4 = w4;
            this.w5 = w5;
            this.w6 = w6;
            this.w7 = w7;
        }

        @Override
        Made made() {
            return this;
        }
    }

    /** One that is made when somebody first looks at its bytes. Not for use by several threads. */
    public abstract static non-sealed class Deferred extends Signature {
        private @Nullable Made made;

        /** The signature that it stands for; asked at most once. */
        protected abstract Signature make();

        @Override
        final Made made() {
            if (made == null) {
                made = make().made();
            }
            return made;
        }
    }
}
