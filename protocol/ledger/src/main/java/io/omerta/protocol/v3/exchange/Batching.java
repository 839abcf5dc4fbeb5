package io.omerta.protocol.v3.exchange;

/**
 * When a node pushes to its children, and when it announces. In a small network every statement counts as {@link Urgency#CRITICAL}, and
 * nothing waits. In a large one most nodes are bystanders of most statements:
 *
 * <ul>
 *   <li>A statement goes up the tree at once, so two rivals meet within seconds.
 *   <li>It goes down at once if the last batch is {@link #PAUSE_MILLIS} old, and otherwise with the next one. So only a busy network
 *       waits. The root sets the pace, since what comes from a parent has waited there and is passed on at once.
 *   <li>A statement that is not {@link Urgency#ROUTINE} takes all that waits with it.
 *   <li>Parties do not depend on the tree: they {@linkplain Exchange#meet meet}, which hands over what waits.
 * </ul>
 *
 * <p>Statements are known by their numbers in {@link Recent}.
 */
final class Batching {
    static final long PAUSE_MILLIS = 2 * 60_000;

    /** A batch of so many leaves without its pause. A larger one would save little, and parties hand it to each other. */
    static final int STATEMENTS_MAX = 64;

    /** A younger statement is not announced yet, since it may still be on its way along the tree. */
    static final long IN_FLIGHT_MILLIS = 5_000;

    /** After a critical statement, one neighbour in this time is told the recent ids. */
    static final long ANNOUNCE_MILLIS = 30_000;

    /** The least time between two announcements of other statements. */
    static final long ROUTINE_ANNOUNCE_MILLIS = 10 * 60_000;

    /** By then a statement has gone up, has waited, and has come down. Announced earlier, it would look like a failure of the tree. */
    private static final long SPREAD_MILLIS = PAUSE_MILLIS + 3 * IN_FLIGHT_MILLIS;

    private static final long NEVER = Long.MAX_VALUE;

    private final Recent recent;
    private boolean isOn;

    /** The first statement that may still wait, and when those before it left. */
    private long releasedEnd;

    private long releasedMillis = Long.MIN_VALUE;

    /** Whether a statement that does not wait was taken since then. */
    private boolean isHurried;

    /** The number after the last critical statement. */
    private long criticalEnd;

    /** Up to where the last announcement could go, and its time. */
    private long announcedEnd;

    private long announcedMillis = Long.MIN_VALUE;

    Batching(Recent recent) {
        this.recent = recent;
    }

    boolean isOn() {
        return isOn;
    }

    void setOn(boolean batches) {
        isOn = batches;
    }

    /** Notes the statement that {@link Recent} has got last. */
    void taken(Urgency urgency, boolean isFromParent) {
        if (!isOn || urgency == Urgency.CRITICAL) {
            criticalEnd = recent.end();
        }
        isHurried |=
                !isOn || isFromParent || urgency != Urgency.ROUTINE || recent.end() - releasedEnd >= STATEMENTS_MAX;
    }

    /** When what waits is to leave. Below the root that is a little later, so that it leaves with the parent's batch as a rule. */
    long releaseMillis(boolean isRoot) {
        if (releasedEnd == recent.end()) {
            return NEVER;
        }
        return isHurried || !isOn ? Long.MIN_VALUE : releasedMillis + PAUSE_MILLIS + (isRoot ? 0 : IN_FLIGHT_MILLIS);
    }

    void release(long nowMillis) {
        releasedEnd = recent.end();
        releasedMillis = nowMillis;
        isHurried = false;
    }

    /** Whether the statements for children still wait. */
    boolean holdsBack() {
        return releasedEnd < recent.end();
    }

    /** The first of the statements that another node may lack although the tree works. */
    long unspreadStart(long nowMillis) {
        return isOn
                ? Math.max(recent.endAt(nowMillis - SPREAD_MILLIS), recent.end() - 2 * STATEMENTS_MAX)
                : recent.end();
    }

    /** Notes an announcement, and returns up to where it goes. */
    long announce(long nowMillis) {
        announcedEnd = Math.min(
                recent.endAt(nowMillis - IN_FLIGHT_MILLIS),
                Math.max(hurriedEnd(), recent.endAt(nowMillis - SPREAD_MILLIS)));
        announcedMillis = nowMillis;
        return announcedEnd;
    }

    /** When to announce what the last announcement has left out, and what was taken since. */
    long announceMillis(long nowMillis) {
        if (announcedEnd < hurriedEnd()) {
            // In a busy network without batches the next turn would be under way, so a large one does not wait for a
            // whole turn.
            return isOn
                    ? Math.max(nowMillis + 2 * IN_FLIGHT_MILLIS, announcedMillis + ANNOUNCE_MILLIS)
                    : nowMillis + ANNOUNCE_MILLIS;
        }
        return announcedEnd < recent.end()
                ? Math.max(nowMillis + SPREAD_MILLIS, announcedMillis + ROUTINE_ANNOUNCE_MILLIS)
                : NEVER;
    }

    /** The statements before this have left all nodes: with a critical one, or in full batches. */
    private long hurriedEnd() {
        return Math.max(criticalEnd, recent.end() - 2 * STATEMENTS_MAX);
    }

    /** The clock was set back, which must not lengthen any wait. */
    void backdate(long nowMillis) {
        releasedMillis = Math.min(releasedMillis, nowMillis);
        announcedMillis = Math.min(announcedMillis, nowMillis);
    }
}
