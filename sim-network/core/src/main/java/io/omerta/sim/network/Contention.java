package io.omerta.sim.network;

import org.apiguardian.api.API;

/** How messages share the links of a node. */
@API(status = API.Status.STABLE)
public enum Contention {
    /** They do not: each message has the whole link to itself. */
    NONE,
    /** First in, first out: on the sender's uplink, on each edge of a topology, then on the receiver's downlink. */
    QUEUES
}
