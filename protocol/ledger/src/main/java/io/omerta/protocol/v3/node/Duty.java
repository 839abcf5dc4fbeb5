package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Statement;
import java.util.function.Consumer;

/** What a node signs of its own accord in one of its roles. */
interface Duty {
    /** Takes a note of a change. The ledgers are in the middle of it, and only the offices may be read. */
    void slotChanged(Slot slot);

    /** The same for {@link History.Observer#officesChanged}. */
    default void officesChanged() {}

    /**
     * Signs what is due.
     *
     * @param publish makes a statement part of the history before it returns
     * @return when to call again if nothing changes
     */
    long act(Consumer<Statement> publish, long nowMillis);
}
