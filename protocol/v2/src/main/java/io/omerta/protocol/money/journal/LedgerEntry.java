package io.omerta.protocol.money.journal;

import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Statements and balances. */
public sealed interface LedgerEntry extends JournalEntry {
    /** Whether the money behind a lock was firm when the lock arrived. The order is stored. */
    enum Backing {
        /** The replay works it out. */
        UNSETTLED,
        FIRM,
        LOOSE
    }

    /** A verified statement entered the ledger. */
    record Received(long seconds, ByteString statement, Backing backing) implements LedgerEntry {}

    /** A verified statement from before an opening is held for gossip only. */
    record Ancestor(long seconds, ByteString statement) implements LedgerEntry {}

    /** In a checkpoint: the lock that an account's opening follows. The ledger may have pruned the links to it. */
    record NewestAncestor(long seconds, PeerId account, Hash lock) implements LedgerEntry {}

    /** An account starts from this state: at time 0 in a checkpoint, later by a jury's finding. */
    record Opened(long seconds, Opening opening) implements LedgerEntry {}

    /** The jury's finding on a lock. */
    record Adopted(long seconds, Hash lock, Word word) implements LedgerEntry {}

    /** In a checkpoint: a quiet lock lacked money, in the layers that {@link Books#uncovered} names. */
    record Uncovered(long seconds, Hash lock, long layers) implements LedgerEntry {}

    /** The ledger was settled up to this time. Ends a checkpoint with uncovered locks, or records that old locks were pruned. */
    record Resumed(long seconds, boolean wasPruned) implements LedgerEntry {}

    /** An amount was carried over from protocol v1. */
    record Carried(long seconds, PeerId account, long micros) implements LedgerEntry, BalanceChange {
        @Override
        public Carried with(long otherSeconds, long otherMicros) {
            return new Carried(otherSeconds, account, otherMicros);
        }
    }

    /** In a checkpoint: the carried amount that an account's opening includes. */
    record WasCarried(long seconds, PeerId account, long micros) implements LedgerEntry {}

    /** Pruned locks that have a confirmed successor, oldest first. A checkpoint holds the latest ones. */
    record Pruned(long seconds, List<Hash> locks) implements LedgerEntry {}
}
