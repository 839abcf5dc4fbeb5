package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyTerms;

/** How far the jury's balance of an account is above the ledger's, and how long that must last before the ledger is corrected. */
final class Difference {
    /** A node that receives a payment late lags behind the others for its hour, and for the time between two questions. */
    static final long LAG_SECONDS = MoneyTerms.HOUR + 600;

    /** After a longer pause between two comparisons, the same difference may have another cause. */
    private static final long PAUSE_SECONDS = MoneyTerms.HOUR / 2;

    private long micros;
    private long sinceSeconds;
    private long comparedSeconds;

    long micros() {
        return micros;
    }

    /**
     * How long a difference must last.
     *
     * @param isIncomplete whether the ledger is known to lack locks, so that a difference is no mere lag
     * @param mayCountTwice whether the money may still be in another account, or arrive with a waiting lock
     */
    static long waitSeconds(long micros, boolean isIncomplete, boolean isWatched, boolean mayCountTwice) {
        if (micros > 0 && mayCountTwice) {
            // Money should leave its former owner first. Attackers can prevent that, so the wait has a limit.
            return isIncomplete ? MoneyTerms.HOUR / 2 : 2 * LAG_SECONDS;
        }
        return isIncomplete || (micros > 0 && isWatched) ? 0 : LAG_SECONDS;
    }

    /**
     * Notes a comparison; true if the ledger is to be corrected now. The amount must be found twice in a row, since hours end a little
     * sooner at some nodes than at others.
     */
    boolean observe(long foundMicros, long waitSeconds, long nowSeconds) {
        if (Long.signum(foundMicros) != Long.signum(micros) || nowSeconds - comparedSeconds > PAUSE_SECONDS) {
            sinceSeconds = nowSeconds;
        }
        comparedSeconds = nowSeconds;
        boolean isDue = foundMicros != 0 && foundMicros == micros && nowSeconds - sinceSeconds >= waitSeconds;
        micros = isDue ? 0 : foundMicros;
        return isDue;
    }
}
