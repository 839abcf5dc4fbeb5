package io.omerta.protocol.money.catchup;

/** What ancestors have paid or returned to one account, and no correction has added yet. See {@link AncestorIncome}. */
final class ExpectedIncome {
    private long micros;
    private long changedSeconds;
    private long correctedSeconds;

    long micros() {
        return micros;
    }

    long changedSeconds() {
        return changedSeconds;
    }

    void set(long newMicros, long seconds) {
        micros = newMicros;
        changedSeconds = seconds;
    }

    /** A jury names no reasons, so every addition is taken for this income. */
    void corrected(long addedMicros, long seconds) {
        if (addedMicros > 0) {
            micros = Math.max(0, micros - addedMicros);
            correctedSeconds = seconds;
        }
    }

    /** The account gets the jury's balance, with or without this income. */
    void opened(long seconds) {
        micros = 0;
        correctedSeconds = seconds;
    }

    /** Whether the balance may already include what happened then. */
    boolean mayInclude(long seconds) {
        return correctedSeconds > seconds;
    }

    /** Whether jurors with the lock in their ledger have had the time to report it. */
    boolean isOverdue(long nowSeconds) {
        return micros > 0 && nowSeconds - changedSeconds >= Openings.RECENT_SECONDS;
    }
}
