package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * SHA-256 over the canonical encoding of the domain's label followed by that of the value. Neither encoding is the
 * beginning of another, so that no two pairs of label and value are hashed alike. Not for use by several threads.
 */
public final class Sha256Hasher implements Hasher {
    private final CanonicalEncoder encoder = new CanonicalEncoder();

    /** The platform's, which uses the processor's instructions for it. */
    private final MessageDigest digest = newDigest();

    /** Never used but to be copied, which takes far less than to ask the providers. */
    private static final MessageDigest UNUSED = provided();

    static MessageDigest newDigest() {
        try {
            return (MessageDigest) UNUSED.clone();
        } catch (CloneNotSupportedException ofAnotherProvider) {
            return provided();
        }
    }

    private static MessageDigest provided() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    @Override
    public Hash hash(HashDomain domain, Value value) {
        encoder.clear().append(domain.label()).append(value);
        digest.update(encoder.buffer(), 0, encoder.length());
        return Hash.of(digest.digest());
    }
}
