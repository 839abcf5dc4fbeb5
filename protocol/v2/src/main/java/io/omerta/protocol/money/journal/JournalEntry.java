package io.omerta.protocol.money.journal;

/** A durable change of a node's money. The entries of each group are replayed by one class. */
public sealed interface JournalEntry
        permits LedgerEntry, SignatureEntry, OnlineEntry, RiskEntry, CatchUpEntry, BalanceChange {
    /** When it happened; 0 if the entry records no time. */
    long seconds();
}
