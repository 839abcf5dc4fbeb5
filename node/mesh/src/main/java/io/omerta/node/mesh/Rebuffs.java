package io.omerta.node.mesh;

/** How often in a row a peer has said good-bye as soon as it was reached, as one does that has no room. */
final class Rebuffs {
    private static final long SECOND = 1_000_000_000L;
    private static final long AT_ONCE = 2 * SECOND;
    private static final long WAIT_MAX = 60 * SECOND;

    private long cameAt;
    private int count;
    private boolean saidGoodbye;

    /** The peer is reached. */
    void came(long now) {
        cameAt = now;
        saidGoodbye = false;
    }

    /** The peer has said good-bye; gives for how long it is to be left alone. */
    long dismissed(long now) {
        saidGoodbye = true;
        count = now - cameAt < AT_ONCE ? Math.min(count + 1, Short.SIZE) : 0;
        return Math.min(WAIT_MAX, PeerLiveness.PING_AGAIN << Math.max(0, count - 1));
    }

    /** Whether the last visit ended so, and the next one is not overdue. */
    boolean isRecent(long now) {
        return count > 0 && now - cameAt < 2 * WAIT_MAX;
    }

    /** Whether the peer ended the last connection itself. */
    boolean saidGoodbye() {
        return saidGoodbye;
    }
}
