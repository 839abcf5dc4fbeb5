package io.omerta.node.page;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** What a browser gets on its command line in place of the secret. Each token is good once, for a short time. Thread-safe. */
final class Tokens {
    /** A browser's first start can take a minute. */
    static final Duration LIFETIME = Duration.ofMinutes(2);

    private static final int KEPT_MAX = 64;
    private static final int RANDOM_BYTES = 32;

    private record Token(String text, long issuedNanos) {}

    private final LongSupplier nanos;
    private final Deque<Token> unused = new ArrayDeque<>();

    Tokens(LongSupplier nanos) {
        this.nanos = nanos;
    }

    static String random() {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Takes a time that does not depend on where the two differ. */
    static boolean areEqual(String known, String shown) {
        return MessageDigest.isEqual(known.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
    }

    synchronized String issue() {
        if (unused.size() == KEPT_MAX) {
            unused.remove();
        }
        Token token = new Token(random(), nanos.getAsLong());
        unused.add(token);
        return token.text();
    }

    /** @param isOwner is asked only about a good token, which stays good if somebody else has shown it */
    synchronized boolean redeem(String shown, BooleanSupplier isOwner) {
        unused.removeIf(token -> nanos.getAsLong() - token.issuedNanos() > LIFETIME.toNanos());
        return unused.removeIf(token -> areEqual(token.text(), shown) && isOwner.getAsBoolean());
    }
}
