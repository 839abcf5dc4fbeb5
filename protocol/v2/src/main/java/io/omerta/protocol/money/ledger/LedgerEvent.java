package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import java.util.List;

/**
 * What the ledger has done with a statement. One input can release many waiting statements, so each event carries the facts as they
 * were at its own step.
 */
public sealed interface LedgerEvent {
    /**
     * A statement that the node now holds.
     *
     * @param claim its index among the claims of the lock, or -1 for the lock itself
     * @param exceedsClosing whether some claim on the lock is worth more than a closing
     */
    record Addition(Statement statement, Held held, int claim, boolean exceedsClosing) {
        static Addition latest(Statement statement, Held held) {
            return new Addition(statement, held, held.claimCount() - 1, held.isDisputed());
        }

        public MoneyLock lock() {
            return held.lock;
        }
    }

    /**
     * A statement entered the ledger.
     *
     * @param entry to be journalled before anybody is told
     * @param proof empty unless it conflicts with another one. Then its lock, followed by the conflicting locks or by both closings
     */
    record Accepted(Addition added, LedgerEntry entry, List<ByteString> proof) implements LedgerEvent {}

    /** A statement from before an opening is held outside the ledger. */
    record AncestorHeld(Addition added, LedgerEntry entry, boolean isGossiped) implements LedgerEvent {}

    /** A lock began to wait for an earlier one, or for money. */
    record Waiting(MoneyLock lock) implements LedgerEvent {}

    /** A forgotten lock of this node entered the ledger without its claims. */
    record Recovered(MoneyLock lock) implements LedgerEvent {}

    /** A genuine lock is not allowed by the terms. */
    record Invalid(MoneyLock lock) implements LedgerEvent {}

    /** A statement was not taken. */
    record Refused(StatementRefusal reason) implements LedgerEvent {}
}
