package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;

/** Looks at steps of honest machines, and changes nothing. */
public interface StepWatcher {

    /**
     * Which steps of a role matter. It need not be shown others, and makes nothing of them if it is: the reference engine shows it
     * all.
     */
    default Interest interest(String transaction, ActorModel role) {
        return Interest.ALL;
    }

    default void stepped(SessionStep step) {}

    /** A completed session will take no more steps, so its records can be folded into totals. */
    default void retire(Hash session) {}
}
