package io.omerta.sim.network.world;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.behaviour.Conduct;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Who takes part in a world. They are the network's first nodes. */
public interface Participants extends AddressBook {
    int count();

    Self self(int node);

    /**
     * One more identity of a faulty node. Nobody has met it, and it owns nothing.
     *
     * @param number from 1
     */
    default Self alias(int node, int number) {
        throw new IllegalStateException("node " + node + " has no further identities");
    }

    /** The node that owns an identity, or -1. */
    default int node(PeerId peer) {
        int address = addressOr(peer, -1);
        return address < count() ? address : -1;
    }

    /** How a node that starts now misbehaves; null if it follows the protocol. */
    default @Nullable Conduct conduct(int node) {
        return null;
    }

    /** Whether a node follows the protocol for the whole run. One that was restored does. */
    default boolean isHonest(int node) {
        return conduct(node) == null;
    }

    /** Whether a node's owner reads its ledger, and may give it {@link DutyOrder}s. */
    default boolean isSteered(int node) {
        return false;
    }

    /** The changed protocol files of a faulty node; empty if it runs everybody's. */
    default Optional<List<TransactionSpec>> ownTransactions(int node) {
        return Optional.empty();
    }

    /** The ledger on a new disk. */
    HeapStore newStore();

    /** Whom a node trusts when it begins, and for how much. */
    default SortedMap<PeerId, Long> introducedMicros(int node) {
        return Collections.emptySortedMap();
    }

    /** The price with which a node starts now; empty for that of the world's rules. */
    default Optional<LedgerCommand.Reprice> price(int node) {
        return Optional.empty();
    }

    /** What the sessions of an honest node are told in place of what it knows. */
    default UnaryOperator<NativeLibrary> senses(int node) {
        return UnaryOperator.identity();
    }

    /** The VMs that a node provides and uses. */
    ComputePort machines(int node);

    /** Whether a node keeps its connections. Call {@link Connections#touch} when this changes. */
    default boolean isAwake(int node) {
        return true;
    }

    /** Whether two nodes accept each other's connections and messages. Call {@link Connections#touch} when this changes. */
    default boolean accept(int one, int other) {
        return true;
    }

    /** Takes a message of a session that a participant has sent to an address after theirs. */
    default void outsiderReceives(Envelope envelope) {}
}
