package io.omerta.sim.network.world;

import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What an owner can order who has changed the node's program. The statements that these name must be known to the node. With a peer {@code to}, what the node signs goes to that one only, and the node does not take it itself. */
public sealed interface DutyOrder {

    /** What a witness does by itself from now on, also after a restart. */
    enum Witnessing implements DutyOrder {
        /** Its duty: once in each slot, for the winner. */
        TESTIFY,
        /** It signs no testimony, and no sign-off. */
        WITHHOLD,
        /** It testifies for everything that is not sealed, rivals included. */
        EQUIVOCATE
    }

    /** The node signs nothing by itself in these roles from now on, also after a restart. */
    record Abstain(Set<Role> roles) implements DutyOrder {}

    /** A witness testifies for one statement, whatever it has signed before. */
    record Testify(Hash statement, @Nullable PeerId to) implements DutyOrder {}

    /** A steward seals one statement, whether or not it is decided. */
    record Seal(Hash statement, @Nullable PeerId to) implements DutyOrder {}

    /** The node signs a payment for the slot of one of its entries, with an id that wins a tie. It never repeats the one that loses. */
    record DoubleSpend(
            Hash entry, PeerId payee, long micros, @Nullable PeerId to) implements DutyOrder {}

    /** The node sends one more peer the latest statements that it has signed for a single one. */
    record Show(PeerId to) implements DutyOrder {}
}
