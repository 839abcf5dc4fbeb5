package io.omerta.protocol.money;

import java.util.Locale;

/** What a ledger checks of itself, whatever its peers send. */
public enum Invariant {
    /** Balances, locked money and burnt fees equal the grants and what was carried over. */
    MONEY_ADDS_UP;

    /** Its name in messages and metrics, such as {@code money_adds_up}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
