package io.omerta.protocol.money;

import java.util.List;

/**
 * Evidence of a defect in the ledger's code.
 *
 * @param detail the lock and the amounts in question
 */
public record InvariantViolation(Invariant invariant, String detail) {
    /** @throws IllegalStateException with the first violation, and the owner of its ledger */
    public static void requireNone(String owner, List<InvariantViolation> violations) {
        if (!violations.isEmpty()) {
            throw new IllegalStateException(owner + ": " + violations.get(0).message());
        }
    }

    /** One line for people. */
    public String message() {
        return "ledger invariant " + invariant.key() + " is broken: " + detail;
    }
}
