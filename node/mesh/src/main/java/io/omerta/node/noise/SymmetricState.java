package io.omerta.node.noise;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Chaining key, hash and cipher of a handshake (Noise, sections 5.1 and 5.2). */
final class SymmetricState {
    private final Sha256 sha256;
    private byte[] chainingKey;
    private byte[] hash;
    private @Nullable AeadKey key;
    private long counter;

    SymmetricState(Sha256 sha256, String protocolName, byte[] prologue) {
        this.sha256 = sha256;
        byte[] name = protocolName.getBytes(StandardCharsets.US_ASCII);
        hash = name.length <= Sha256.BYTES ? Arrays.copyOf(name, Sha256.BYTES) : sha256.hash(name);
        chainingKey = hash;
        mixHash(prologue);
    }

    void mixHash(byte[] bytes) {
        hash = sha256.hash(hash, bytes);
    }

    void mixKey(byte[] secret) {
        byte[] output = sha256.hkdf(secret, chainingKey, new byte[0], 2 * Sha256.BYTES);
        chainingKey = Arrays.copyOf(output, Sha256.BYTES);
        useKey(Arrays.copyOfRange(output, Sha256.BYTES, 2 * Sha256.BYTES));
    }

    void mixKeyAndHash(byte[] secret) {
        byte[] output = sha256.hkdf(secret, chainingKey, new byte[0], 3 * Sha256.BYTES);
        chainingKey = Arrays.copyOf(output, Sha256.BYTES);
        mixHash(Arrays.copyOfRange(output, Sha256.BYTES, 2 * Sha256.BYTES));
        useKey(Arrays.copyOfRange(output, 2 * Sha256.BYTES, 3 * Sha256.BYTES));
    }

    private void useKey(byte[] bytes) {
        key = new AeadKey(bytes);
        counter = 0;
    }

    /** By how much {@link #seal} makes bytes longer now. */
    int tagBytes() {
        return key == null ? 0 : AeadKey.TAG_BYTES;
    }

    byte[] seal(byte[] plain) {
        byte[] sealed = key == null ? plain : key.seal(counter++, hash, plain);
        mixHash(sealed);
        return sealed;
    }

    /** Null if it was not sealed so. */
    byte @Nullable [] open(byte[] sealed) {
        byte[] plain = key == null ? sealed : key.open(counter++, hash, sealed);
        if (plain != null) {
            mixHash(sealed);
        }
        return plain;
    }

    /** Keys for what the initiator sends and for what the responder sends. */
    AeadKey[] split() {
        byte[] output = sha256.hkdf(new byte[0], chainingKey, new byte[0], 2 * Sha256.BYTES);
        return new AeadKey[] {
            new AeadKey(Arrays.copyOf(output, Sha256.BYTES)),
            new AeadKey(Arrays.copyOfRange(output, Sha256.BYTES, 2 * Sha256.BYTES))
        };
    }

    byte[] hash() {
        return hash.clone();
    }
}
