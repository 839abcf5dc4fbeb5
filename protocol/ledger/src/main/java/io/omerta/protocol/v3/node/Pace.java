package io.omerta.protocol.v3.node;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Limits the work that each unlisted neighbour can cause. Work is booked as time, and a neighbour may be a few seconds ahead of the
 * clock. Each has an account of its own, so a flood delays no honest stranger. The host limits how many of them have a link.
 */
final class Pace {
    static final long AHEAD_MILLIS_MAX = 4 * Millis.SECOND;
    static final int BYTES_PER_MILLI = 1 << 10;

    /** An honest node passes on only what it has verified. */
    static final long FORGERY_MILLIS = Millis.SECOND;

    private final Predicate<PeerId> isTrusted;

    /** Outlives the link, or a new one would start afresh. */
    private final Map<PeerId, Long> bookedUntilMillis = new LinkedHashMap<>();

    Pace(Predicate<PeerId> isTrusted) {
        this.isTrusted = isTrusted;
    }

    boolean allows(PeerId peer, long nowMillis) {
        return isTrusted.test(peer) || aheadMillis(peer, nowMillis) < AHEAD_MILLIS_MAX;
    }

    void bookMessage(PeerId peer, int bytes, long nowMillis) {
        book(peer, 1 + bytes / BYTES_PER_MILLI, nowMillis);
    }

    void bookForgery(PeerId peer, long nowMillis) {
        book(peer, FORGERY_MILLIS, nowMillis);
    }

    void forgetIdle(long nowMillis) {
        bookedUntilMillis.keySet().removeIf(peer -> aheadMillis(peer, nowMillis) == 0);
    }

    private void book(PeerId peer, long millis, long nowMillis) {
        if (!isTrusted.test(peer)) {
            bookedUntilMillis.put(peer, nowMillis + aheadMillis(peer, nowMillis) + millis);
        }
    }

    private long aheadMillis(PeerId peer, long nowMillis) {
        long ahead = bookedUntilMillis.getOrDefault(peer, nowMillis) - nowMillis;
        // Nobody gets twice as far as allowed, unless the clock was set back.
        return ahead < 0 || ahead > 2 * AHEAD_MILLIS_MAX ? 0 : ahead;
    }
}
