package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.ReplicationModel;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A study whose groups have traders. It lets a run connect them to what lies outside the simulation, such as a language model. */
public interface TradingStudy {
    int days();

    /** By the name of the group, in the scenario's order. */
    Map<String, TraderSpec> traders();

    /** The most members that each group has at once, in the scenario's order. */
    Map<String, Integer> groupSizes();

    /** Null if all members share one ledger. */
    @Nullable
    FullNodesSpec fullNodes();

    /**
     * The same study with some members in full.
     *
     * @throws IllegalArgumentException if it has a setting that no node runs
     */
    EconomicStudy with(FullNodesSpec spec);

    /** Null without a monetary policy. */
    @Nullable
    PolicyMakerSpec policyMaker();

    /**
     * @param teams makes the team of a group from its name and its trader, in place of {@link TraderSpec#team}
     * @param makers makes the policy's maker, in place of {@link PolicyMakerSpec#create}
     */
    ReplicationModel model(
            EventKernel kernel,
            RandomStreams streams,
            BiFunction<String, TraderSpec, Team> teams,
            BiFunction<PolicyMakerSpec, MonetaryPolicy, PolicyMaker> makers);
}
