package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyTerms;

/** How much a ledger can have missed. The time before a node joined counts as an absence. */
public final class Absences {
    private long longestSeconds;

    void add(long seconds) {
        longestSeconds = Math.max(longestSeconds, seconds);
    }

    /** Whether the node was ever offline for over an hour: others may have confirmed what it could not. */
    public boolean wasOffline() {
        return longestSeconds > MoneyTerms.HOUR;
    }

    /** Whether it was ever offline for over a day: locks may have expired that it will never receive. */
    public boolean hasGap() {
        return longestSeconds > MoneyTerms.DAY;
    }
}
