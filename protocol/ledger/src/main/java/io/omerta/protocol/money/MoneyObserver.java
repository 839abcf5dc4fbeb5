package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;

/** Sees what becomes of the money of a peer; changes nothing. For metrics, properties and tests. */
public interface MoneyObserver {
    /** The books heard a statement that was new to them. */
    default void heard(Struct statement) {}

    /** This node does not serve a consumer, or stops serving it; told each time that a session asks. */
    default void declined(PeerId consumer, Decline reason) {}

    /** Sees nothing. */
    static MoneyObserver none() {
        return new MoneyObserver() {};
    }
}
