package io.omerta.sim.network.shared;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of an economy that run in full, and what befalls their network.
 *
 * @param places in the order of the network's nodes. The shared ledger follows them.
 */
public record FullNodesSpec(
        List<Place> places,
        Terrain terrain,
        List<Fault> faults,
        List<Faulty> faulty,
        Plan plan,
        List<Flaw> without,
        SessionProtocol protocol) {
    /** The name of the node that holds the shared ledger. */
    public static final String SHARED = "shared";

    /** All full nodes are neighbours of each other. */
    public static final int PLACES_MAX = 100;

    /** A node of the network. When its member has left, another one of the group gets it. */
    public record Place(String name, String group) {}

    /** Builds the network of one replication. */
    public interface Terrain {
        Network build(EventKernel kernel, RandomStreams streams);
    }

    /**
     * Nodes that restart with a behaviour, and later without it.
     *
     * @param confidants the nodes that see the second chain of a two-headed consumer; null for those of odd number
     */
    public record Faulty(
            NodeSelector nodes,
            Behaviour behaviour,
            long atNanos,
            long untilNanos,
            @Nullable NodeSelector confidants) {}

    public FullNodesSpec {
        places = List.copyOf(places);
        faults = List.copyOf(faults);
        faulty = List.copyOf(faulty);
        without = List.copyOf(without);
    }
}
