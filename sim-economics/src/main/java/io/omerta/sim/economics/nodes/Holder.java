package io.omerta.sim.economics.nodes;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Account;

/** An account in the {@link Ledger}. A steward is no more than this; a member is an {@link Identity}. */
sealed class Holder implements Account permits Identity {
    final PeerId id;
    final int number;

    /** Income less spending, added up apart from the protocol's ledger. The audit compares the two. */
    long holdingMicros;

    boolean isOnline = true;

    Holder(int number) {
        this.number = number;
        this.id = PeerId.of(Ledger.hash(number).toByteArray());
    }

    @Override
    public PeerId id() {
        return id;
    }

    @Override
    public long holdingMicros() {
        return holdingMicros;
    }

    @Override
    public boolean isOnline() {
        return isOnline;
    }

    @Override
    public boolean isAdmitted() {
        return false;
    }

    @Override
    public boolean isFounder() {
        return true;
    }
}
