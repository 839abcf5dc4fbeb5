package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Slot;

/** Follows a {@link LedgerNode} for its owner. It is called in the middle of a change, so it must only take notes. */
public interface Watcher {
    /** @param isSignedHere whether this node has just signed it, or has it from one of its sessions */
    void taken(Fact fact, boolean isSignedHere, long nowMillis);

    /** An entry may count or pay otherwise in either ledger. This can come while a ledger is read. */
    default void recounted(Fact.Entry entry) {}

    /** A slot has a new candidate, testimony or seal, or the term has changed. */
    default void slotChanged(Slot slot) {}
}
