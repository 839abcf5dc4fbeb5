package io.omerta.protocol.wire;

import java.util.Arrays;
import java.util.HexFormat;

/** A value that is a string of bytes: of any length, or of the fixed one of its kind. */
public abstract sealed class Octets implements Value permits ByteString, Words {
    Octets() {}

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
