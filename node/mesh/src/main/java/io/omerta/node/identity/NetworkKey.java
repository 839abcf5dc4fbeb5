package io.omerta.node.identity;

import io.omerta.node.noise.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** What the members of a network share, and others do not have. It appears in no text; the network's id does. */
public final class NetworkKey {
    public static final int BYTES = 32;

    /** Length of a network's id. */
    public static final int ID_BYTES = 8;

    private final byte[] secret;
    private final byte[] id;

    /** @param secret {@link #BYTES} random bytes; copied */
    public NetworkKey(byte[] secret) {
        if (secret.length != BYTES) {
            throw new IllegalArgumentException(
                    "a network key has " + BYTES + " bytes, but " + secret.length + " were given");
        }
        this.secret = secret.clone();
        this.id = Arrays.copyOf(new Sha256().hash(secret), ID_BYTES);
    }

    /** The network's id: 16 lower-case hexadecimal digits, the beginning of the SHA-256 of the key. */
    public String networkId() {
        return HexFormat.of().formatHex(id);
    }

    /** The network's id as it goes into handshakes. */
    public byte[] networkIdBytes() {
        return id.clone();
    }

    /** A key for one purpose, of {@link #BYTES} bytes, from which no other can be told. */
    public byte[] derive(String purpose) {
        return new Sha256().hkdf(secret, new byte[0], purpose.getBytes(StandardCharsets.US_ASCII), BYTES);
    }

    /** A copy of the key, to be stored or handed to a new member. */
    public byte[] secret() {
        return secret.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NetworkKey that && MessageDigest.isEqual(secret, that.secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    @Override
    public String toString() {
        return "NetworkKey[network " + networkId() + ", key hidden]";
    }
}
