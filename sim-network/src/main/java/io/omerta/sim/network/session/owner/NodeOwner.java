package io.omerta.sim.network.session.owner;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.sim.network.session.behaviour.Conduct;
import org.jspecify.annotations.Nullable;

/** Decides for one node: told what its machines do, it commands them. */
public interface NodeOwner {
    /** How the node departs from the protocol; null if it does not, so that it counts as honest. */
    @Nullable
    Conduct conduct();

    /** Whether he uses {@link OwnedNode#ledger}. Only then is he told of statements and refusals. */
    default boolean givesOrders() {
        return false;
    }

    /** The node has taken a statement. It is in the middle of an input, so only take notes. */
    default void taken(Fact fact) {}

    /** The node has refused an order; the same holds. */
    default void refused(String why) {}

    /** The run begins. */
    void begin();

    /** A machine of the node took an input. */
    void stepped(SessionKey session, MachineInput input, Outcome outcome);
}
