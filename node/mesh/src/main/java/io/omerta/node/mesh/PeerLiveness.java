package io.omerta.node.mesh;

/** When a peer was heard of and asked, and what that says of it. */
final class PeerLiveness {
    private static final long SECOND = 1_000_000_000;
    private static final long KEEPALIVE = 15 * SECOND;

    /** Shorter than the keepalive, so that the two ends take turns. */
    private static final long AFTER_ITS_PING = 14 * SECOND;

    private static final long SUSPICION = 3 * SECOND;
    private static final long SUSPICION_MAX = 20 * SECOND;
    private static final int ROUND_TRIPS = 6;
    private static final long GONE = 45 * SECOND;

    /** Time between two pings of which the first one is not answered. */
    static final long PING_AGAIN = 2 * SECOND;

    /**
     * So many datagrams since the last ping are a transfer. If it falls silent, this node's router may have a new address, which the
     * peer learns only from a datagram of this node.
     */
    private static final int TRANSFER_DATAGRAMS = 32;

    private long heardSinceAsked;
    private long heardAt;
    private long askedAt;
    private long pingedAt;

    /** Whether a pong has told this node its own address on the present path. Other traffic does not. */
    private boolean ponged;

    private long unansweredSince = Long.MAX_VALUE;

    PeerLiveness(long now) {
        this.heardAt = now;
        this.pingedAt = now - AFTER_ITS_PING;
    }

    /** Something has come from the peer. */
    void heard(boolean alongThePath, long now) {
        heardAt = now;
        heardSinceAsked++;
        if (alongThePath) {
            unansweredSince = Long.MAX_VALUE;
        }
    }

    void ponged() {
        ponged = true;
    }

    long heardAt() {
        return heardAt;
    }

    /** The peer is asked for a sign. */
    void asked(long now) {
        askedAt = now;
        if (heardSinceAsked < TRANSFER_DATAGRAMS || now - heardAt >= SECOND) { // a transfer outlasts a keepalive
            heardSinceAsked = 0;
        }
        unansweredSince = Math.min(unansweredSince, now);
    }

    /** The peer's ping came along the path. With its answer, that keeps the path open in both directions. */
    void pinged(long now) {
        pingedAt = now;
    }

    /** There is another path, of which nothing is known. */
    void restart() {
        ponged = false;
        unansweredSince = Long.MAX_VALUE;
    }

    /** The path may have changed: it is suspect soon if nothing comes. */
    void suspect(long patienceNanos, long now) {
        ponged = false;
        unansweredSince = Math.min(unansweredSince, now - SUSPICION + patienceNanos);
    }

    boolean isUnanswered() {
        return unansweredSince != Long.MAX_VALUE;
    }

    /** Whether nothing has come along the path for some seconds, although it was asked for. */
    boolean isDoubtful(long now) {
        return isUnanswered() && now - unansweredSince > SUSPICION;
    }

    /** The same, but a slow peer gets more time, since handshakes would add to the load that has made it slow. */
    boolean isDoubtful(long now, long roundTripNanos) {
        return isDoubtful(now + SUSPICION - Math.clamp(ROUND_TRIPS * roundTripNanos, SUSPICION, SUSPICION_MAX));
    }

    boolean isGone(long now) {
        return now - heardAt > GONE;
    }

    /** Whether the peer is to be asked again. */
    boolean isDue(long now) {
        if (isUnanswered() || !ponged) {
            return now - askedAt >= PING_AGAIN;
        }
        if (heardSinceAsked >= TRANSFER_DATAGRAMS && now - heardAt >= SECOND) {
            return true;
        }
        return now - askedAt >= (now - pingedAt < AFTER_ITS_PING ? 2 * KEEPALIVE : KEEPALIVE);
    }
}
