package io.omerta.node.identity;

import io.omerta.node.noise.AeadKey;
import io.omerta.protocol.wire.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Seals a secret with a passphrase: Argon2id (RFC 9106) makes a key of it, ChaCha20-Poly1305 seals with that.
 *
 * @param memoryKiB how much memory each guess costs
 * @param passes how often that memory is gone through
 * @param salt random, for this secret alone
 */
record PassphraseSeal(int memoryKiB, int passes, ByteString salt) {
    private static final int SALT_BYTES = 16;

    /** The second choice of RFC 9106, section 4: 64 MiB and 3 passes; its four lanes would be computed one after another. */
    private static final int MEMORY_KIB = 1 << 16;

    private static final int PASSES = 3;

    /** More than this, a damaged file must not demand. */
    private static final int MEMORY_KIB_MAX = 1 << 20;

    private static final int PASSES_MAX = 64;

    static PassphraseSeal create(SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return new PassphraseSeal(MEMORY_KIB, PASSES, ByteString.of(salt));
    }

    boolean isWithinBounds() {
        return memoryKiB >= 8
                && memoryKiB <= MEMORY_KIB_MAX
                && passes >= 1
                && passes <= PASSES_MAX
                && salt.length() >= 8;
    }

    byte[] seal(char[] passphrase, String label, byte[] secret) {
        return key(passphrase).seal(0, label.getBytes(StandardCharsets.UTF_8), secret);
    }

    /** Null if the passphrase is another one, or what was sealed is damaged. */
    byte @Nullable [] open(char[] passphrase, String label, byte[] sealed) {
        byte[] labelBytes = label.getBytes(StandardCharsets.UTF_8);
        byte[] secret = key(passphrase).open(0, labelBytes, sealed);
        if (secret != null) {
            return secret;
        }
        // Earlier programs took the byte order mark of a file for a part of the passphrase in it.
        char[] marked = new char[passphrase.length + 1];
        marked[0] = '\uFEFF';
        System.arraycopy(passphrase, 0, marked, 1, passphrase.length);
        return key(marked).open(0, labelBytes, sealed);
    }

    private AeadKey key(char[] passphrase) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(memoryKiB)
                .withIterations(passes)
                .withParallelism(1)
                .withSalt(salt.toByteArray())
                .build());
        byte[] key = new byte[AeadKey.KEY_BYTES];
        argon2.generateBytes(passphrase, key);
        AeadKey aead = new AeadKey(key);
        Arrays.fill(key, (byte) 0);
        return aead;
    }
}
