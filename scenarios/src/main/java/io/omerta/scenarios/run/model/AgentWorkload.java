package io.omerta.scenarios.run.model;

import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;

/** A workload whose models need more than a {@link WorkloadContext}: the scenario's agents, or their means of search. */
public interface AgentWorkload {
    ReplicationModel model(WorkloadContext context, AgentsSpec agents, AgentServices services);
}
