package io.omerta.scenarios.trader;

import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.economics.nodes.api.Metric;
import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.economics.nodes.trader.Strategist;
import java.util.List;

/** A group whose strategies come from outside the simulation. {@link SteeredGroups} connects it. */
public sealed interface SteeredTrader extends Strategist {
    Metric DECISIONS = new Metric("decisions", "Strategies asked for", "");
    Metric UNUSABLE = new Metric("unusable", "Answers that were empty, illegal or late", "");

    /** Between two decisions. */
    int everyDays();

    boolean isAttacker();

    record ByModel(LlmMind mind, int everyDays, boolean isAttacker, TraderSpec node) implements SteeredTrader {}

    record ByProgram(ProgramCommand program, int everyDays, boolean isAttacker, TraderSpec node)
            implements SteeredTrader, ProgramCommand.Owner {}

    @Override
    default Team team() {
        throw new IllegalStateException("a model or program is connected only when its scenario is run");
    }

    @Override
    default int attackDay() {
        return isAttacker() ? 0 : -1;
    }

    @Override
    default List<Metric> metrics() {
        return List.of(DECISIONS, UNUSABLE);
    }
}
