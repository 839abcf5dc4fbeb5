package io.omerta.protocol.money.books;

/**
 * Evidence of a defect in the ledger's code.
 *
 * @param detail the lock and the amounts in question
 */
public record InvariantViolation(Invariant invariant, String detail) {
    /** One line for people. */
    public String message() {
        return "ledger invariant " + invariant.key() + " is broken: " + detail;
    }
}
