package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.host.Machine;
import org.apiguardian.api.API;

/** Makes the machine of a node that does not keep to the protocol. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface Conduct {
    Machine machine(NodeParts parts);
}
