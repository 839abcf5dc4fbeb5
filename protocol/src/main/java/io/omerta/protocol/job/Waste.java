package io.omerta.protocol.job;

/**
 * What a provider's notices have cost a consumer, as a debt of VM time that useful work pays off. A notice is no failure, so without
 * this a provider could take payment for work that it never finishes, again and again.
 *
 * <p>Useful time pays for as much lost time. An owner who leaves time for one task of a job loses less than another, and is never in
 * debt. An abuser that avoids debt is no dearer than a provider of half the speed.
 *
 * @param notices those that have added to the debt since it was last paid off; VMs whose lost work overlaps count once
 * @param millis the debt; negative in a change that reduces it
 * @param latestAtMillis when the latest of those notices ended its first VM
 * @param latestMillis the most that it has lost on one VM
 */
public record Waste(long notices, long millis, long latestAtMillis, long latestMillis) {
    public static final Waste NONE = new Waste(0, 0, 0, 0);

    /** An owner who needs the computer twice at a bad moment is not held to account. */
    private static final long NOTICES_FREE = 2;

    /** A VM that has brought nothing has also cost a boot and a lock. */
    private static final long FRUITLESS_MILLIS_MIN = 60_000;

    private static final long PAUSE_MILLIS_MAX = 30 * 86_400_000L;

    /** The change for a VM that has ended after a notice. */
    static Waste ofNotice(long nowMillis, long keptMillis, long lostMillis) {
        long costMillis = keptMillis == 0 ? Math.max(lostMillis, FRUITLESS_MILLIS_MIN) : lostMillis;
        return costMillis > keptMillis
                ? new Waste(1, costMillis - keptMillis, nowMillis, lostMillis)
                : ofWork(keptMillis - costMillis);
    }

    /** The change for any other VM. */
    static Waste ofWork(long keptMillis) {
        return new Waste(0, -keptMillis, 0, 0);
    }

    /** Until when jobs rent nothing there: four times what the third notice has lost, eight times the fourth, and so on. */
    public long pausedUntilMillis() {
        double costMillis = Math.max(latestMillis, FRUITLESS_MILLIS_MIN);
        return notices <= NOTICES_FREE
                ? 0
                : latestAtMillis + (long) Math.min(PAUSE_MILLIS_MAX, Math.scalb(costMillis, (int) notices - 1));
    }

    Waste plus(Waste later) {
        long debtMillis = millis + later.millis;
        if (debtMillis <= 0) {
            return NONE;
        }
        boolean isNew =
                later.notices > 0 && (notices == 0 || later.latestAtMillis - later.latestMillis > latestAtMillis);
        return isNew
                ? new Waste(notices + later.notices, debtMillis, later.latestAtMillis, later.latestMillis)
                : new Waste(notices, debtMillis, latestAtMillis, Math.max(latestMillis, later.latestMillis));
    }
}
