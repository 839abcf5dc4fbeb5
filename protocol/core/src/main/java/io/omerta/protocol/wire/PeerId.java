package io.omerta.protocol.wire;

import java.util.HexFormat;
import org.apiguardian.api.API;

/** A peer, known by its public key: whoever has the id can verify the peer's signatures, with no directory to trust. */
@API(status = API.Status.STABLE)
public final class PeerId extends Words {
    public static final int BYTES = 32;

    PeerId(byte[] bytes, int at) {
        super(Kind.PEER_ID, bytes, at);
    }

    /** @throws IllegalArgumentException if there are not exactly {@link #BYTES} bytes */
    public static PeerId of(byte[] bytes) {
        return new PeerId(requireLength("peer id", BYTES, bytes), 0);
    }

    /** @throws IllegalArgumentException if the text is not exactly {@link #BYTES} pairs of hexadecimal digits */
    public static PeerId ofHex(String hex) {
        return of(HexFormat.of().parseHex(hex));
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof PeerId that && hasWordsOf(that));
    }

    @Override
    public int hashCode() {
        return mixed();
    }
}
