package io.omerta.sim.network.world;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.host.HostListener;
import java.util.OptionalLong;

/** How a workload sees its nodes. Between {@link #taken} and {@link #changed} a node is in the middle of an input, so only take notes. */
public interface WorldListener extends HostListener, Connections.Listener {
    /** A node starts. Returns what runs there: the machine, or one that passes inputs on to it. */
    default Machine starts(int node, Machine machine) {
        return machine;
    }

    /** Sees the sessions of a node that starts, first those that it replays from its journal. */
    SessionObserver sessionsOf(int node);

    default void declined(int provider, PeerId consumer, Decline reason) {}

    /** A faulty node has just sent or withheld something against the protocol. */
    default void deviated(int node) {}

    /** Whether the judge and this listener are to hear of a statement. */
    default boolean matters(Statement statement) {
        return true;
    }

    /** An honest node has taken a statement that was new to it. */
    void taken(int node, Statement statement);

    /** An honest node has ended an input that brought it statements, or its first after a restore. */
    void changed(int node);

    /** A {@linkplain Participants#isSteered steered} node, honest or not, has taken a statement that was new to it. */
    default void shown(int node, Fact fact) {}

    /** An honest or steered node has signed a payment that its owner ordered. */
    default void paid(int node, PeerId payee, long micros, Hash payment) {}

    /** An honest or steered node has refused such an order. */
    default void refused(int node, String why) {}

    /** Any node has refused an order about members and offices. */
    default void refusedInOffice(int node, String why) {}

    default void backedUp(int node) {}

    /**
     * A node has lost its disk. Until it starts again, {@link FullNodes#peer} is the one on that disk.
     *
     * @param backupNanos when the backup that replaces it was made; empty if there is none
     */
    void restored(int node, OptionalLong backupNanos);
}
