package io.omerta.protocol.job;

/**
 * A consumer's experience with one provider, over all jobs and rentals.
 *
 * @param completed rentals that ended in order since its last wrong result
 * @param failures VMs that broke off, or failed where those of others worked
 * @param wrongResults results that two other providers outvoted
 * @param failedAtMillis time of the last failure; 0 if a rental was completed since
 * @param timePercent its tasks' running time, as a percentage of that at the median provider of the same job; 0 if unknown
 * @param waste what its notices have cost
 */
public record ProviderRecord(
        long completed, long failures, long wrongResults, long failedAtMillis, long timePercent, Waste waste) {
    public static final ProviderRecord NONE = new ProviderRecord(0, 0, 0, 0, 0);
    public static final ProviderRecord COMPLETED = new ProviderRecord(1, 0, 0, 0, 0);
    public static final ProviderRecord WRONG_RESULT = new ProviderRecord(0, 0, 1, 0, 0);

    private static final long PROBATION_RENTALS = 10;
    private static final long SUSPECT_MILLIS = 15 * 60_000;

    public ProviderRecord(long completed, long failures, long wrongResults, long failedAtMillis, long timePercent) {
        this(completed, failures, wrongResults, failedAtMillis, timePercent, Waste.NONE);
    }

    static ProviderRecord of(boolean isCompleted, Waste waste) {
        return new ProviderRecord(isCompleted ? 1 : 0, 0, 0, 0, 0, waste);
    }

    public static ProviderRecord failure(long nowMillis) {
        return new ProviderRecord(0, 1, 0, Math.max(1, nowMillis), 0);
    }

    public static ProviderRecord speed(long timePercent) {
        return new ProviderRecord(0, 0, 0, 0, timePercent);
    }

    /** A wrong result is not held against it for ever: a task whose output rarely varies can outvote an honest provider. */
    public boolean isOnProbation() {
        return completed < PROBATION_RENTALS * wrongResults;
    }

    /** Whether its notices have wasted so much that jobs rent nothing there for now. */
    public boolean isPaused(long nowMillis) {
        return nowMillis < waste.pausedUntilMillis();
    }

    /** Whether even dearer providers are asked first: during probation or a pause, and for 15 minutes after a failure. */
    public boolean isSuspect(long nowMillis) {
        return isOnProbation()
                || isPaused(nowMillis)
                || (failedAtMillis > 0 && nowMillis - failedAtMillis < SUSPECT_MILLIS);
    }

    /** Adds later experience, also the first to {@link #NONE}. The latest speed weighs as much as all earlier ones. */
    public ProviderRecord plus(ProviderRecord later) {
        return new ProviderRecord(
                (later.wrongResults > 0 ? 0 : completed) + later.completed,
                failures + later.failures,
                wrongResults + later.wrongResults,
                later.failures > 0 || later.completed > 0 ? later.failedAtMillis : failedAtMillis,
                (timePercent + later.timePercent) / (timePercent > 0 && later.timePercent > 0 ? 2 : 1),
                waste.plus(later.waste));
    }
}
