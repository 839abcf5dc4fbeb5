package io.omerta.sim.economics.nodes.api;

import io.omerta.sim.random.RandomStream;
import java.util.List;
import org.apiguardian.api.API;

/** A trader's parameters. Immutable: replications on several threads share it. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface TraderSpec {
    /** The trader of one member in one replication. */
    Trader create();

    /** The traders of one group in one replication. Override it if they share state; {@link #create} is then not called. */
    default Team team() {
        return this::create;
    }

    /** The day on which its attack begins, or -1 for an honest trader. Attackers are left out of the honest members' metrics. */
    default int attackDay() {
        return -1;
    }

    /**
     * Whether a candidate joins the network. Founders are not asked.
     *
     * @param savedDollars what an average member of the group saved in the last 90 days; NaN if it had no members
     */
    default boolean joins(double savedDollars, RandomStream random) {
        return true;
    }

    /**
     * Whether its members rent and serve as live nodes do: a rental stays with its provider and is renewed early, and a session
     * stops when its provider goes offline.
     */
    default boolean isNode() {
        return false;
    }

    /** How many members a newcomer trusts from the start. */
    default int anchors() {
        return 0;
    }

    /** What its traders may {@link Member#report report}. */
    default List<Metric> metrics() {
        return List.of();
    }

    /** A sentence for each of its settings that has no effect. */
    default List<String> warnings() {
        return List.of();
    }
}
