package io.omerta.protocol.peer.v3;

import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Sees what a ledger does. It is called during an input, so it must only take notes. */
public interface V3Observer {
    V3Observer NONE = new V3Observer() {};

    /** The node has taken a statement that was new to it, its own ones included. */
    default void taken(Statement statement) {}

    /** The node carries out a command now; a payment may have waited. The next {@link #paid} or {@link #refused} is about it. */
    default void obeying(LedgerCommand command) {}

    /** The node has signed the payment that a {@link LedgerCommand.Pay} asked for. */
    default void paid(PeerId payee, long micros, Hash payment) {}

    /** A {@link LedgerCommand} had no effect on the ledger. */
    default void refused(String why) {}

    /** {@link PeerLedger#members} may have changed. */
    default void membersChanged() {}

    /** The provider waits until more is firm before it serves a lock. Told each time that the session asks. */
    default void limitReached(Hash lock, List<PeerId> missingWitnesses) {}
}
