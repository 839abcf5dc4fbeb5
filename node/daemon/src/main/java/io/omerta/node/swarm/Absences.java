package io.omerta.node.swarm;

/** When this node was last stopped, suspended or cut off. Its sessions break then, through no fault of a provider. Not thread-safe. */
final class Absences {
    /** A longer step of the clock between two looks is a suspend, or a clock that was set. */
    static final long GAP_MILLIS = 30_000;

    /** Within this time of its return, a node has found out which sessions have ended. */
    static final long AFTERMATH_MILLIS = 600_000;

    private long lookedAtMillis;
    private long absentAtMillis;

    /** @param nowMillis the node's start */
    Absences(long nowMillis) {
        this.lookedAtMillis = nowMillis;
        this.absentAtMillis = nowMillis;
    }

    /** To be called every few seconds. */
    void look(long nowMillis, boolean hasNeighbours) {
        if (!hasNeighbours || hasJumped(nowMillis)) {
            absentAtMillis = nowMillis;
        }
        lookedAtMillis = nowMillis;
    }

    /** Whether an absence may have broken what began at that time. A failure can be noticed before the first look after a suspend. */
    boolean explains(long sinceMillis, long nowMillis) {
        return hasJumped(nowMillis)
                || sinceMillis > nowMillis
                || (absentAtMillis > sinceMillis && nowMillis - absentAtMillis < AFTERMATH_MILLIS);
    }

    private boolean hasJumped(long nowMillis) {
        return Math.abs(nowMillis - lookedAtMillis) > GAP_MILLIS;
    }
}
