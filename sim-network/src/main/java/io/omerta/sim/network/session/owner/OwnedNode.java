package io.omerta.sim.network.session.owner;

import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** A node as its owner has it: what is its own, and nothing of any other node. */
public interface OwnedNode {
    /** Number of the node. */
    int node();

    /** Time since the run began, nanoseconds, by the owner's own watch: the clock of the node may be wrong. */
    long nowNanos();

    PeerId peer();

    /** The identity of the machine that the node rents out. */
    PeerId machine();

    /** The providers that the node knew when the run began; none if it is no consumer. */
    List<PeerId> providers();

    /** Whom locks name as meters: five, or none. */
    default List<PeerId> meters() {
        return List.of();
    }

    /** Until when a lock that is made now usually lasts, by the clocks of nodes. */
    default long usualEndMillis() {
        return 0;
    }

    /** Where a peer is reached, as the scenario names the place; a node knows this of whomever it hears of. */
    String nameOf(PeerId peer);

    /** Micro-credits that no lock of the node may take. */
    long freeMicros();

    /**
     * The id of a session that this node opens.
     *
     * @param salt not used by the node before
     */
    Hash session(ByteString salt);

    OwnedLedger ledger();

    /** Gives one of the node's machines a command. */
    void command(SessionCommand.Trigger command, long delayNanos);
}
