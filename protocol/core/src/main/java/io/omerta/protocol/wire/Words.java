package io.omerta.protocol.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.apiguardian.api.API;

/**
 * 32 bytes, held as words in the object itself: peers and hashes are compared several times for each
 * message, and an array would be one more place in memory to fetch. The first byte of a word is its least significant.
 */
@API(status = API.Status.STABLE)
public abstract sealed class Words extends Octets permits Hash, PeerId {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    final long w0;
    final long w1;
    final long w2;
    final long w3;

    Words(Kind kind, long w0, long w1, long w2, long w3) {
        super(kind, Hash.BYTES);
        this.w0 = w0;
        this.w1 = w1;
        this.w2 = w2;
        this.w3 = w3;
    }

    Words(Kind kind, byte[] bytes, int at) {
        this(kind, read(bytes, at), read(bytes, at + 8), read(bytes, at + 16), read(bytes, at + 24));
    }

    static long read(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    static void write(byte[] bytes, int at, long word) {
        LONG.set(bytes, at, word);
    }

    static byte[] requireLength(String what, int length, byte[] bytes) {
        if (bytes.length != length) {
            throw new IllegalArgumentException(
                    "a " + what + " is " + length + " bytes long, but " + bytes.length + " were given");
        }
        return bytes;
    }

    /** The order of the bytes of two words. */
    static int order(long one, long other) {
        return Long.compareUnsigned(Long.reverseBytes(one), Long.reverseBytes(other));
    }

    /** The order of the bytes, among values of one kind. */
    final int order(Words that) {
        if (w0 != that.w0) {
            return order(w0, that.w0);
        }
        return w1 != that.w1 ? order(w1, that.w1) : w2 != that.w2 ? order(w2, that.w2) : order(w3, that.w3);
    }

    final boolean hasWordsOf(Words that) {
        return w0 == that.w0 && ((w1 ^ that.w1) | (w2 ^ that.w2) | (w3 ^ that.w3)) == 0;
    }

    final int mixed() {
        return mixed(w0, w1, w2, w3);
    }

    @SuppressWarnings("ConstantOverflow") // a hash is meant to wrap around
    static int mixed(long w0, long w1, long w2, long w3) {
        return Long.hashCode((((Hash.BYTES * MULTIPLIER + w0) * MULTIPLIER + w1) * MULTIPLIER + w2) * MULTIPLIER + w3);
    }

    public final long firstWord() {
        return w0;
    }

    /** One of the four words. */
    public final long word(int place) {
        return switch (place) {
            case 0 -> w0;
            case 1 -> w1;
            case 2 -> w2;
            case 3 -> w3;
            default -> throw new IndexOutOfBoundsException(place);
        };
    }

    @Override
    public int length() {
        return 4 * Long.BYTES;
    }

    @Override
    public void copyTo(byte[] target, int at) {
        write(target, at, w0);
        write(target, at + 8, w1);
        write(target, at + 16, w2);
        write(target, at + 24, w3);
    }
}
