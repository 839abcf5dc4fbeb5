package io.omerta.protocol.money.journal;

import io.omerta.protocol.wire.PeerId;

/** A change of a balance that no lock explains. */
public sealed interface BalanceChange extends JournalEntry permits LedgerEntry.Carried, CatchUpEntry.Corrected {
    PeerId account();

    long micros();

    /** A change of the same kind to the same account. */
    BalanceChange with(long otherSeconds, long otherMicros);
}
