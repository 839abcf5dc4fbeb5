package io.omerta.scenarios.model;

import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.WorkloadSpec;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What a scenario is about. */
@API(status = API.Status.STABLE)
public sealed interface Subject {
    /** One line for people. */
    String summary();

    /** Its agents and its search. */
    default AgentsSpec agents() {
        return AgentsSpec.NONE;
    }

    /**
     * Nodes that exchange messages.
     *
     * @param network who there is and how messages travel
     * @param workload what the nodes do
     * @param faults what goes wrong, in the order of the file
     * @param recovery what is asked of sessions after the last fault, or null for nothing
     * @param agents who decide for some of the nodes
     */
    record Mesh(
            NetworkModel network,
            WorkloadSpec workload,
            List<Fault> faults,
            @Nullable Recovery recovery,
            AgentsSpec agents)
            implements Subject {
        public Mesh {
            faults = List.copyOf(faults);
        }

        @Override
        public String summary() {
            return workload.type() + ", " + network.nodes().count() + " nodes";
        }
    }

    /**
     * Identities that trade, day by day.
     *
     * @param agents a search at most; an economy has no nodes for agents to own
     */
    record Economy(EconomicStudy study, AgentsSpec agents) implements Subject {
        @Override
        public String summary() {
            return "economy, " + study.type();
        }
    }
}
