package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.v3.node.MonetaryPolicy;
import org.apiguardian.api.API;

/** Takes the stance of the steward's monetary policy in one replication. Whatever it wants, the policy keeps its bounds. */
@FunctionalInterface
@API(status = API.Status.INTERNAL)
public interface PolicyMaker {
    /** The rule of live nodes. */
    PolicyMaker RULE = MonetaryPolicy::stance;

    /**
     * Called on each day on which the steward is online, and again after each decision.
     *
     * @param now its day counts from the start of the run
     */
    MonetaryPolicy.Stance stance(MonetaryPolicy bounds, MonetaryPolicy.Reading now);
}
