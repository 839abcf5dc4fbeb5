package io.omerta.node.mesh;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.omerta.node.noise.AeadKey;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose handshakes are worth computing, as in section 5.3 of the WireGuard paper (Donenfeld, 2017): first a code
 * that only members can make; under load a cookie, which only who receives at his address has; then a rate for each network.
 */
final class Gate {
    static final int SALT_BYTES = 16;
    static final int COOKIE_BYTES = 16;

    private static final int PREFIXES_MAX = 4096;
    private static final long SECRET_LIFETIME_NANOS = 120_000_000_000L;

    /** What became of a hello. */
    enum Verdict {
        /** It may be computed. */
        ADMITTED,
        /** It may be computed, and its sender receives at its address now: it is no replay. */
        PROVED,
        REFUSED
    }

    private final MeshContext context;
    private final TokenBucket all;

    /** Of those who have not proved their address. While more of them come than this, every one has to. */
    private final TokenBucket unproved;

    private final Map<ByteBuffer, TokenBucket> prefixes = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteBuffer, TokenBucket> eldest) {
            return size() > PREFIXES_MAX;
        }
    };
    private byte[] secret;
    private byte[] lastSecret;
    private long secretUntil;

    Gate(MeshContext context, long now) {
        this.context = context;
        this.all = new TokenBucket(context.settings.handshakesPerSecond(), NANOSECONDS.toMillis(now));
        this.unproved =
                new TokenBucket(Math.max(1, context.settings.handshakesPerSecond() / 2), NANOSECONDS.toMillis(now));
        this.secret = context.randomBytes(COOKIE_BYTES);
        this.lastSecret = secret;
        this.secretUntil = now + SECRET_LIFETIME_NANOS;
    }

    /**
     * Judges a hello whose first code is right.
     *
     * @param secrets with which that code was made
     * @param neighbour the rate of the peer that is connected from this address, if there is one: a flood from elsewhere in
     *     its network must not cut it off
     */
    Verdict judge(
            long now, InetSocketAddress from, byte[] hello, NetworkSecrets secrets, @Nullable TokenBucket neighbour) {
        int codeAt = hello.length - Datagram.MAC_BYTES;
        renewSecret(now);
        boolean proved = secrets.isSignedWithCookie(cookie(secret, from), hello, codeAt)
                || secrets.isSignedWithCookie(cookie(lastSecret, from), hello, codeAt);
        if (!proved && !unproved.demand(NANOSECONDS.toMillis(now))) {
            return demandCookie(from, hello, secrets);
        }
        boolean allowed = (neighbour != null && neighbour.take(NANOSECONDS.toMillis(now)))
                || prefix(from, now).take(NANOSECONDS.toMillis(now));
        if (!allowed || !all.take(NANOSECONDS.toMillis(now))) {
            context.drop(Drop.TOO_MANY_HANDSHAKES);
            return Verdict.REFUSED;
        }
        return proved ? Verdict.PROVED : Verdict.ADMITTED;
    }

    private TokenBucket prefix(InetSocketAddress from, long now) {
        return prefixes.computeIfAbsent(
                Addresses.prefix(from),
                key -> new TokenBucket(context.settings.handshakesPerSecondPerPrefix(), NANOSECONDS.toMillis(now)));
    }

    /** Tells a sender the cookie for its address. It is sealed for members, together with the hello that it answers. */
    Verdict demandCookie(InetSocketAddress from, byte[] hello, NetworkSecrets secrets) {
        context.drop(Drop.WITHOUT_COOKIE);
        byte[] salt = context.randomBytes(SALT_BYTES);
        byte[] sealed = new AeadKey(secrets.cookieKey(salt)).seal(0, firstCode(hello), cookie(secret, from));
        byte[] reply = ByteBuffer.allocate(Datagram.HEADER_BYTES + Datagram.INDEX_BYTES + SALT_BYTES + sealed.length)
                .putInt(Datagram.MAGIC)
                .put(Datagram.COOKIE)
                .putInt(ByteBuffer.wrap(hello).getInt(Datagram.HEADER_BYTES))
                .put(salt)
                .put(sealed)
                .array();
        context.send(from, reply, reply.length);
        return Verdict.REFUSED;
    }

    /** The cookie in a reply to a hello, or null if there is none. */
    static byte @Nullable [] open(NetworkSecrets secrets, byte[] hello, ByteBuffer reply) {
        if (reply.remaining() != SALT_BYTES + COOKIE_BYTES + AeadKey.TAG_BYTES) {
            return null;
        }
        byte[] salt = new byte[SALT_BYTES];
        byte[] sealed = new byte[COOKIE_BYTES + AeadKey.TAG_BYTES];
        reply.get(salt).get(sealed);
        return new AeadKey(secrets.cookieKey(salt)).open(0, firstCode(hello), sealed);
    }

    /** What tells one hello from every other. */
    static byte[] firstCode(byte[] hello) {
        return Arrays.copyOfRange(hello, hello.length - 2 * Datagram.MAC_BYTES, hello.length - Datagram.MAC_BYTES);
    }

    private byte[] cookie(byte[] key, InetSocketAddress from) {
        return context.secrets().shortCode(key, Addresses.encode(from));
    }

    private void renewSecret(long now) {
        if (now >= secretUntil) {
            byte[] next = context.randomBytes(COOKIE_BYTES);
            // After a quiet time the secret is too old to be the last one.
            lastSecret = now - secretUntil < SECRET_LIFETIME_NANOS ? secret : next;
            secret = next;
            secretUntil = now + SECRET_LIFETIME_NANOS;
        }
    }
}
