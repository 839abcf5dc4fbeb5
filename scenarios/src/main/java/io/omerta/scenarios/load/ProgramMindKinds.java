package io.omerta.scenarios.load;

import io.omerta.scenarios.owner.ProgramMind;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.MindKinds;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares the agents' policy {@code program}. */
public final class ProgramMindKinds implements MindKinds {

    @Override
    public List<Kind<? extends Mind>> kinds() {
        return List.of(Kind.of(
                ProgramSpec.TYPE,
                "What your own program answers, in any language.",
                ProgramKinds.COMMAND_KEYS,
                fields -> new ProgramMind(ProgramKinds.command(fields))));
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }
}
