package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;

/** Sees what machines do at every node, honest or not; never changes anything. */
@FunctionalInterface
public interface SessionListener {
    /**
     * A machine took an input.
     *
     * @param timeNanos virtual time
     */
    void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome);

    /** A completed session will take no more steps, so its records can be folded into totals. */
    default void retire(Hash session) {}
}
