package io.omerta.sim.network.plan.run;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;

/** A plan as the workload of a scenario. It runs on full nodes, and must be within the challenge's means. */
public record PlanSpec(Challenge challenge, Plan plan) implements ModelledWorkload {
    @Override
    public String type() {
        return "plan";
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new PlanModel(
                new FullNodeArena(challenge, context.network()),
                plan,
                !context.faults().isEmpty());
    }
}
