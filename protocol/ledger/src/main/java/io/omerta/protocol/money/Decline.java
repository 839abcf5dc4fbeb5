package io.omerta.protocol.money;

/** Why a provider does not serve a lock. */
public enum Decline {
    CONVICTED("the consumer is convicted of signing conflicting statements"),
    CONFLICT("the lock conflicts with another of the same account"),

    NO_PREVIOUS_LOCK("the provider's ledger lacks the consumer's previous lock"),
    NOT_STARTED("the lock has not started, or lacks signatures"),
    NO_MONEY("the provider's ledger lacks the consumer's money"),
    SHORT_GRACE("the lock's grace period is too short"),
    NO_TRUST_LEFT("the provider cannot rely on the lock, and its trust and allowance are used up");

    private final String text;

    Decline(String text) {
        this.text = text;
    }

    /** The reason in words. Recorded campaigns hash it. */
    public String text() {
        return text;
    }
}
