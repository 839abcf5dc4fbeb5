package io.omerta.sim.network.plan.run;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;

/** A plan as the workload of a scenario. It runs on full nodes, and must be within the challenge's means. */
public record PlanSpec(Challenge challenge, Plan plan) implements ModelledWorkload, Ruled {
    @Override
    public String type() {
        return "plan";
    }

    @Override
    public Scope scope() {
        return Scope.PLAN;
    }

    @Override
    public RuleSet ruleSet() {
        return challenge.ruleSet();
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        List<Notice> notices = new ArrayList<>();
        if (!context.faults().isEmpty()) {
            notices.add(
                    Notice.warning(
                            WarningId.NOT_GUARANTEED,
                            "faults",
                            "faults are outside the challenge, so its bound need not hold; use world.offline of the challenge, or the moves split and restore"));
        }
        int used = challenge.world().nodes() + 1;
        if (context.network().nodes() > used) {
            notices.add(Notice.warning(
                    WarningId.CONFLICTING_SETTINGS,
                    "idle-nodes",
                    "the challenge uses only " + used + " of the network's "
                            + context.network().nodes() + " nodes; set network.nodes: " + used
                            + ", or raise world.nodes of the challenge"));
        }
        return new PlanModel(new PlanRun(new Arena(challenge, context.network()), plan), notices);
    }
}
