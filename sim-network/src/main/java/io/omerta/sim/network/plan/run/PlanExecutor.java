package io.omerta.sim.network.plan.run;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkOptions;
import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStreams;
import java.util.List;

/** Runs plans on full nodes in a simulated network. It is deterministic, and safe to call from several threads. */
public final class PlanExecutor {
    private PlanExecutor() {}

    /** Runs a plan. One with a move outside the challenge's means is refused, and neither run nor scored. */
    public static PlanResult run(Challenge challenge, Plan plan) {
        List<String> refusals = challenge.refusals(plan);
        if (refusals.stream().anyMatch(reason -> !reason.isEmpty())) {
            return PlanResult.refused(refusals);
        }
        EventKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        PlanRun run = new PlanRun(new Arena(challenge, network(challenge.world(), kernel)), plan);
        run.start();
        kernel.runPending(EventKernel.MAX_TIME_NANOS);
        return run.result().orElseThrow();
    }

    /** As a scenario with seed 1 and without loss or contention has it. */
    private static Network network(Challenge.World world, EventKernel kernel) {
        RandomStreams streams = new RandomStreams(1);
        NetworkOptions usual = NetworkOptions.DEFAULT;
        return new Network(
                kernel,
                NodePopulation.of(world.preset(), world.nodes() + 1, streams),
                PropagationDelays.of(world.preset()),
                new NetworkOptions(Contention.NONE, false, usual.queueLimitNanos(), usual.heldLimit(), List.of()),
                streams);
    }
}
