package io.omerta.node.noise;

import java.util.HexFormat;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.jspecify.annotations.Nullable;

/** An X25519 key pair (RFC 7748). The private key stays in it, and appears in no text. */
public final class StaticKey {
    /** Length of a private key, and of a public one. */
    public static final int BYTES = X25519.POINT_SIZE;

    private final byte[] privateKey;
    private final byte[] publicKey = new byte[BYTES];

    private StaticKey(byte[] privateKey) {
        this.privateKey = privateKey;
        X25519.generatePublicKey(privateKey, 0, publicKey, 0);
    }

    /**
     * The pair of a private key.
     *
     * @param privateKey {@link #BYTES} bytes that nobody can guess; copied
     */
    public static StaticKey ofPrivateKey(byte[] privateKey) {
        if (privateKey.length != BYTES) {
            throw new IllegalArgumentException(
                    "a private key has " + BYTES + " bytes, but " + privateKey.length + " were given");
        }
        return new StaticKey(privateKey.clone());
    }

    /** A copy of the public key. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    /** What both holders of a private key and the other's public key can compute; null for a public key that is none. */
    byte @Nullable [] agree(byte[] otherPublicKey) {
        byte[] shared = new byte[BYTES];
        return X25519.calculateAgreement(privateKey, 0, otherPublicKey, 0, shared, 0) ? shared : null;
    }

    @Override
    public String toString() {
        return "StaticKey[" + HexFormat.of().formatHex(publicKey) + ", private key hidden]";
    }
}
