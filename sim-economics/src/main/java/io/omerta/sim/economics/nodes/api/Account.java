package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.wire.PeerId;
import org.apiguardian.api.API;

/** An identity as a money supply sees it. */
@API(status = API.Status.STABLE)
public interface Account {
    PeerId id();

    /** Its money: free or locked. */
    long holdingMicros();

    /** False once a member has left, and while a steward is silent. */
    boolean isOnline();

    /** Whether a steward's owner takes it for a real person. */
    boolean isAdmitted();

    /** Whether it was there when the network began. */
    boolean isFounder();

    /** Whether a steward can reach it today. A node cannot be reached on the days when its VMs are not available. */
    default boolean isConnected() {
        return isOnline();
    }
}
