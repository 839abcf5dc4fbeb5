package io.omerta.protocol.money;

/**
 * Evidence of a defect in the ledger's code.
 *
 * @param detail the amounts in question
 */
public record InvariantViolation(Invariant invariant, String detail) {

    /** One line for people. */
    public String message() {
        return "ledger invariant " + invariant.key() + " is broken: " + detail;
    }
}
