package io.omerta.protocol.job;

/**
 * What a provider's notices have cost a consumer, as a debt of VM time that useful work pays off. A notice is no failure, so without
 * this a provider could take payment for work that it never finishes, again and again.
 *
 * @param notices those that have added to the debt since it was last paid off
 * @param millis the debt; negative in a change that reduces it
 * @param latestAtMillis when the latest of those notices ended its VM
 * @param latestMillis what that one added
 */
public record Waste(long notices, long millis, long latestAtMillis, long latestMillis) {
    public static final Waste NONE = new Waste(0, 0, 0, 0);

    /** So much useful time pays for a unit of lost time. A provider can thus waste a fifth of what it is paid for. */
    private static final long KEPT_PER_LOST = 4;

    /** An owner who needs the computer twice at a bad moment is not held to account. */
    private static final long NOTICES_FREE = 2;

    /** A VM that has brought nothing has also cost a boot and a lock. */
    private static final long FRUITLESS_MILLIS_MIN = 60_000;

    private static final long PAUSE_MILLIS_MAX = 30 * 86_400_000L;

    /** The change for a VM that has ended after a notice. */
    static Waste ofNotice(long nowMillis, long keptMillis, long lostMillis) {
        long millis =
                keptMillis == 0 ? Math.max(lostMillis, FRUITLESS_MILLIS_MIN) : lostMillis - keptMillis / KEPT_PER_LOST;
        return millis > 0 ? new Waste(1, millis, nowMillis, millis) : new Waste(0, millis, 0, 0);
    }

    /** The change for any other VM. */
    static Waste ofWork(long keptMillis) {
        return new Waste(0, -keptMillis / KEPT_PER_LOST, 0, 0);
    }

    /** Until when jobs rent nothing there: four times what the third notice has cost, eight times the fourth, and so on. */
    public long pausedUntilMillis() {
        return notices <= NOTICES_FREE
                ? 0
                : latestAtMillis
                        + (long) Math.min(PAUSE_MILLIS_MAX, Math.scalb((double) latestMillis, (int) notices - 1));
    }

    Waste plus(Waste later) {
        Waste latest = later.notices > 0 ? later : this;
        return millis + later.millis <= 0
                ? NONE
                : new Waste(notices + later.notices, millis + later.millis, latest.latestAtMillis, latest.latestMillis);
    }
}
