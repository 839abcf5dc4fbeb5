package io.omerta.protocol.wire;

import java.util.Arrays;
import java.util.HexFormat;
import org.apiguardian.api.API;

/** A value that is a string of bytes: of any length, or of the fixed one of its kind. */
@API(status = API.Status.STABLE)
public abstract sealed class Octets extends Value permits ByteString, Words, Signature {
    /** Of a fixed length. */
    Octets(Kind kind, int length) {
        super(kind, 1 + length);
    }

    /** @throws IllegalArgumentException if so many bytes are too many for {@link Limits} */
    Octets(int length) {
        super(Kind.BYTES, 1L + Tag.lengthBytes(length) + length, 0);
    }

    /** Length in bytes. */
    public abstract int length();

    /** Copies all bytes to a place in an array. */
    public abstract void copyTo(byte[] target, int at);

    /** A copy of the bytes. */
    public final byte[] toByteArray() {
        byte[] bytes = new byte[length()];
        copyTo(bytes, 0);
        return bytes;
    }

    /** Whether the bytes are these. */
    public boolean contentEquals(byte[] bytes) {
        return Arrays.equals(toByteArray(), bytes);
    }

    /** Lower-case hexadecimal digits. */
    public final String toHex() {
        return HexFormat.of().formatHex(toByteArray());
    }

    @Override
    public String toString() {
        return kind().label() + ":" + toHex();
    }
}
