package io.omerta.scenarios.owner;

import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.ModelledMind;
import io.omerta.sim.random.RandomStream;

/** An agent that asks a program. Each agent of each replication has its own process, so none learns what another node knows. */
public record ProgramMind(ProgramCommand program) implements ModelledMind, ProgramCommand.Owner {

    @Override
    public String type() {
        return ProgramSpec.TYPE;
    }

    @Override
    public DecisionModel model(RandomStream stream, DecisionModel ordinary) {
        return new ProgramPolicy(program, stream.nextInt(Integer.MAX_VALUE));
    }
}
