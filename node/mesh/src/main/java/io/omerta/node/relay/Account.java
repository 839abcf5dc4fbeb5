package io.omerta.node.relay;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;

/** What one peer has at a relay, and may still have carried. */
final class Account {
    private static final double NANOS_PER_SECOND = 1e9;

    long until;

    /** When the bytes of a renewal begin: at the end of what was renewed. */
    private long refillAt = Long.MAX_VALUE;

    private long bytesUsed;
    private double credit;
    private long creditAt;
    long usedAt;

    /** Whether the peer wants to be reached here; a guest only wants to reach others. */
    boolean resident;

    /** By who is at the other end. */
    final Map<PeerId, Relay.Route> routes = new LinkedHashMap<>();

    void begin(RelayLimits limits, long now) {
        this.refillAt = Long.MAX_VALUE;
        this.until = now + limits.reservation().toNanos();
        this.bytesUsed = 0;
        this.credit = limits.bytesPerSecond();
        this.creditAt = now;
        this.usedAt = now;
    }

    void renew(RelayLimits limits) {
        refillAt = until;
        until += limits.reservation().toNanos();
    }

    long bytesLeft(RelayLimits limits, long now) {
        if (now >= refillAt) {
            refillAt = Long.MAX_VALUE;
            bytesUsed = 0;
        }
        return Math.max(0, limits.bytesPerReservation() - bytesUsed);
    }

    boolean hasCredit(int bytes, long bytesPerSecond, long now) {
        credit = Math.min((double) bytesPerSecond, credit + (now - creditAt) * (bytesPerSecond / NANOS_PER_SECOND));
        creditAt = now;
        return credit >= bytes;
    }

    void spend(int bytes, long now) {
        usedAt = now;
        credit -= bytes;
        bytesUsed += bytes;
    }
}
