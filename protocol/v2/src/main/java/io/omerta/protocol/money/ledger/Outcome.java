package io.omerta.protocol.money.ledger;

/** What became of a statement that was offered to the ledger. */
public enum Outcome {
    NEW,
    KNOWN,
    /** It lacks an earlier lock or money, and is tried again. */
    WAITS,
    REFUSED;

    /** Whether the node holds the statement now, or one that says the same. */
    public boolean isHeld() {
        return this == NEW || this == KNOWN;
    }
}
