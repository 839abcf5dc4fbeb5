package io.omerta.sim.economics.nodes;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Account;

/** An account in the {@link Ledger}. A steward is no more than this; a member is an {@link Identity}. */
sealed class Holder implements Account permits Identity {
    final PeerId id;
    final int number;

    /** Its free and its locked money, as its {@link Books} have it. */
    long holdingMicros;

    boolean isOnline = true;

    Holder(int number, PeerId id) {
        this.number = number;
        this.id = id;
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
