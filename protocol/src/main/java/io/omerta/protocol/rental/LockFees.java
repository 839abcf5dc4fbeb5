package io.omerta.protocol.rental;

import io.omerta.protocol.v3.ledger.LedgerTerms;

/** What the locks of a paid rental burn. Every spending limit counts it. */
public final class LockFees {
    public static final long MICROS = LedgerTerms.STANDARD.feeMicros();

    /** Every provider lets one lock cover so much. */
    private static final long SESSION_SECONDS_MIN = 3_600;

    private LockFees() {}

    /** The most for a time at any provider. */
    public static long of(long seconds) {
        return MICROS + ofRenewals(seconds - SESSION_SECONDS_MIN);
    }

    /** The most for the time beyond a lock. A session is {@linkplain Renewal#leadMillis renewed} halfway at the earliest. */
    public static long ofRenewals(long seconds) {
        return MICROS * Math.ceilDiv(Math.max(0, seconds), SESSION_SECONDS_MIN / 2);
    }
}
