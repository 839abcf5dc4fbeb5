package io.omerta.protocol.rental;

import io.omerta.protocol.rules.ProtocolRule;

/** What the locks of a paid rental burn. Every spending limit counts it. */
public final class LockFees {
    /** Of live networks, whose founders cannot choose it. */
    public static final long MICROS = ProtocolRule.FEE.standard();

    /** Every provider lets one lock cover so much. */
    private static final long SESSION_SECONDS_MIN = 3_600;

    private LockFees() {}

    /** The most for a time at any provider. */
    public static long of(long seconds) {
        return MICROS + ofRenewals(seconds - SESSION_SECONDS_MIN);
    }

    /** The most for the time beyond a lock. A session is {@linkplain Renewal#leadMillis renewed} halfway at the earliest. */
    public static long ofRenewals(long seconds) {
        return ofRenewals(MICROS, seconds);
    }

    /** The same at another fee. */
    public static long ofRenewals(long feeMicros, long seconds) {
        return feeMicros * Math.ceilDiv(Math.max(0, seconds), SESSION_SECONDS_MIN / 2);
    }
}
