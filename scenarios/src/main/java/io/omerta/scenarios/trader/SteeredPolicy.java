package io.omerta.scenarios.trader;

import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.economics.nodes.api.PolicyMakerSpec;

/** A monetary policy whose stance comes from outside the simulation. {@link SteeredGroups} connects it. */
public sealed interface SteeredPolicy extends PolicyMakerSpec {
    /** In cassettes and a program's questions. No group can have this name. */
    String NAME = "steward_policy";

    /** Between two decisions. */
    int everyDays();

    record ByModel(LlmMind mind, int everyDays) implements SteeredPolicy {}

    record ByProgram(ProgramCommand program, int everyDays) implements SteeredPolicy, ProgramCommand.Owner {}

    @Override
    default PolicyMaker create() {
        throw new IllegalStateException("a model or program is connected only when its scenario is run");
    }
}
