package io.omerta.sim.economics.nodes.api;

import org.apiguardian.api.API;

/** The traders of one group in one replication. They may share state through it. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface Team {
    /** The trader of one member. */
    Trader create();

    /** Called at the start of each day, before the group's traders. */
    default void day(Roster group) {}
}
