package io.omerta.scenarios.hunt;

import io.omerta.sim.replication.CancellationToken;
import java.util.function.LongSupplier;

/** How many runs there may be, and until when. What is found within a number of runs does not depend on time. */
public final class Budget {
    private final long mostRuns;
    private final long endNanos;
    private final LongSupplier nanoClock;
    private final CancellationToken cancellation;
    private long runs;
    private volatile boolean isEnded;

    /**
     * @param mostRuns at least 1
     * @param nanos from now
     * @param nanoClock nanoseconds from any origin
     * @param cancellation ends it early
     */
    public Budget(long mostRuns, long nanos, LongSupplier nanoClock, CancellationToken cancellation) {
        this.mostRuns = mostRuns;
        long now = nanoClock.getAsLong();
        this.endNanos = nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : now + nanos;
        this.nanoClock = nanoClock;
        this.cancellation = cancellation;
    }

    /** Counts the runs of a search that is resumed, and gives this budget. */
    public Budget after(long earlierRuns) {
        runs += earlierRuns;
        return this;
    }

    /** Takes one run; false if there is none left. */
    boolean take() {
        if (isSpent()) {
            return false;
        }
        count();
        return true;
    }

    /** Counts a run that began while there was one left. */
    void count() {
        runs++;
    }

    long left() {
        return mostRuns - runs;
    }

    public boolean isSpent() {
        return runs >= mostRuns || isOver();
    }

    /** Whether it ends at once, in the middle of a run. */
    boolean isOver() {
        return isEnded
                || cancellation.isCancelled()
                || endNanos != Long.MAX_VALUE && nanoClock.getAsLong() - endNanos >= 0;
    }

    /** Allows no further run. */
    public void end() {
        isEnded = true;
    }

    /** Runs so far. */
    public long runs() {
        return runs;
    }
}
