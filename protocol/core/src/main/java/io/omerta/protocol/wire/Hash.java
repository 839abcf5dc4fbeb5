package io.omerta.protocol.wire;

import java.util.HexFormat;
import org.apiguardian.api.API;

/** A cryptographic hash. */
@API(status = API.Status.STABLE)
public final class Hash extends Words {
    public static final int BYTES = 32;

    Hash(byte[] bytes, int at) {
        super(Kind.HASH, bytes, at);
    }

    private Hash(long w0, long w1, long w2, long w3) {
        super(Kind.HASH, w0, w1, w2, w3);
    }

    /** @throws IllegalArgumentException if there are not exactly {@link #BYTES} bytes */
    public static Hash of(byte[] bytes) {
        return new Hash(requireLength("hash", BYTES, bytes), 0);
    }

    /** The hash whose bytes are those of four words, most significant byte first. */
    public static Hash ofWords(long first, long second, long third, long fourth) {
        return new Hash(
                Long.reverseBytes(first),
                Long.reverseBytes(second),
                Long.reverseBytes(third),
                Long.reverseBytes(fourth));
    }

    /** @throws IllegalArgumentException if the text is not exactly {@link #BYTES} pairs of hexadecimal digits */
    public static Hash ofHex(String hex) {
        return of(HexFormat.of().parseHex(hex));
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Hash that && hasWordsOf(that));
    }

    @Override
    public int hashCode() {
        return mixed();
    }
}
