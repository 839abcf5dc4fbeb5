package io.omerta.scenarios.load;

import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.trader.SteeredTrader;
import io.omerta.sim.agents.llm.ConversationsSchema;
import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.economics.nodes.trader.Strategist;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Declares the traders {@code llm} and {@code program}. */
public final class SteeredTraderKinds implements TraderKinds {
    static final Key<Integer> EVERY =
            Key.withDefault("every", Days.atLeast(1), "30 d", "Time between two decisions; the first is on day 0.");

    @Override
    public List<Kind<? extends TraderSpec>> kinds() {
        return List.of(
                new Kind<>(
                        "llm",
                        "A language model sets the group's strategy from its figures; agents.conversations names the cassette.",
                        ObjectSchema.of(
                                        "llm",
                                        keys(ConversationsSchema.MIND.schema().keys()),
                                        fields -> new SteeredTrader.ByModel(
                                                ConversationsSchema.mind(fields),
                                                fields.get(EVERY),
                                                fields.get(Strategist.ATTACKER),
                                                Strategist.node(fields)))
                                .checking(ConversationsSchema::checkTemperature)),
                Kind.of(
                        ProgramSpec.TYPE,
                        "Your own program, in any language, sets the group's strategy from its figures.",
                        keys(ProgramKinds.COMMAND_KEYS),
                        fields -> new SteeredTrader.ByProgram(
                                ProgramKinds.command(fields),
                                fields.get(EVERY),
                                fields.get(Strategist.ATTACKER),
                                Strategist.node(fields))));
    }

    private static List<Key<?>> keys(List<Key<?>> own) {
        return Stream.<Key<?>>concat(own.stream(), Stream.of(EVERY, Strategist.ATTACKER))
                .toList();
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }
}
