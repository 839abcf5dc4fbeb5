package io.omerta.sim.network.plan.run;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;

/** A plan, and the full nodes of its challenge's protocol version. */
record FullRun(PlanRun run, FullNodes nodes) {
    static FullRun of(Challenge challenge, Network network, Plan plan) {
        if (challenge.protocolVersion() == 3) {
            V3Arena arena = new V3Arena(challenge, network);
            return new FullRun(new V3PlanRun(arena, challenge.withRequiredGrace(plan)), arena.full);
        }
        FullNodeArena arena = new FullNodeArena(challenge, network);
        return new FullRun(new V2PlanRun(arena, plan), arena.full);
    }
}
