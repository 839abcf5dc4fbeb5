package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.wire.PeerId;

/** What ancestors have paid or returned to one account, and no correction has added yet. See {@link AncestorIncome}. */
final class ExpectedIncome {
    private long micros;
    private long changedSeconds;
    private long correctedSeconds;

    long micros() {
        return micros;
    }

    void set(long newMicros, long seconds) {
        micros = newMicros;
        changedSeconds = seconds;
    }

    /** A jury names no reasons, so every addition is taken for this income. Only what exceeds it may be income that is not noted yet. */
    void corrected(long addedMicros, long seconds) {
        if (addedMicros > micros) {
            correctedSeconds = seconds;
        }
        micros = Math.max(0, micros - Math.max(0, addedMicros));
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

    void checkpoint(PeerId account, Checkpoint out) {
        if (correctedSeconds > 0) {
            out.add(new CatchUpEntry.Raised(correctedSeconds, account));
        }
        if (micros > 0) {
            out.add(new CatchUpEntry.Expected(changedSeconds, account, micros));
        }
    }
}
