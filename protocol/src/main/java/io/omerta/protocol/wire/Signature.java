package io.omerta.protocol.wire;

import java.util.Arrays;
import java.util.HexFormat;

/** A signature. Of whom and over what is known from the context. */
public final class Signature extends Words {
    public static final int BYTES = 64;

    final long w4;
    final long w5;
    final long w6;
    final long w7;

    Signature(byte[] bytes, int at) {
        super(Kind.SIGNATURE, BYTES, bytes, at);
        this.w4 = read(bytes, at + 32);
        this.w5 = read(bytes, at + 40);
        this.w6 = read(bytes, at + 48);
        this.w7 = read(bytes, at + 56);
    }

    /** The signature whose bytes are those of eight words, least significant byte first. */
    public Signature(long w0, long w1, long w2, long w3, long w4, long w5, long w6, long w7) {
        super(Kind.SIGNATURE, BYTES, w0, w1, w2, w3);
        this.w4 = w4;
        this.w5 = w5;
        this.w6 = w6;
        this.w7 = w7;
    }

    /** @throws IllegalArgumentException if there are not exactly {@link #BYTES} bytes */
    public static Signature of(byte[] bytes) {
        return new Signature(requireLength("signature", BYTES, bytes), 0);
    }

    /** @throws IllegalArgumentException if the text is not exactly {@link #BYTES} pairs of hexadecimal digits */
    public static Signature ofHex(String hex) {
        return of(HexFormat.of().parseHex(hex));
    }

    /** Whether it is the signature of these words. */
    public boolean hasWords(long v0, long v1, long v2, long v3, long v4, long v5, long v6, long v7) {
        return w0 == v0 && w1 == v1 && w2 == v2 && w3 == v3 && w4 == v4 && w5 == v5 && w6 == v6 && w7 == v7;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Signature that && that.hasWords(w0, w1, w2, w3, w4, w5, w6, w7));
    }

    @Override
    public int hashCode() {
        return mixed() ^ Long.hashCode(w4);
    }

    @Override
    public int length() {
        return BYTES;
    }

    @Override
    public void copyTo(byte[] target, int at) {
        super.copyTo(target, at);
        write(target, at + 32, w4);
        write(target, at + 40, w5);
        write(target, at + 48, w6);
        write(target, at + 56, w7);
    }

    @Override
    int order(Words that) {
        return beginsLike(that) ? Arrays.compareUnsigned(toByteArray(), that.toByteArray()) : super.order(that);
    }
}
