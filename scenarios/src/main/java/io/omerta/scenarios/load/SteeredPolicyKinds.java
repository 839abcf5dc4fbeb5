package io.omerta.scenarios.load;

import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.trader.SteeredPolicy;
import io.omerta.sim.agents.llm.ConversationsSchema;
import io.omerta.sim.economics.nodes.api.PolicyMakerKinds;
import io.omerta.sim.economics.nodes.api.PolicyMakerSpec;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Declares {@code llm} and {@code program} as the steward's monetary policy. */
public final class SteeredPolicyKinds implements PolicyMakerKinds {
    @Override
    public List<Kind<? extends PolicyMakerSpec>> kinds() {
        return List.of(
                new Kind<>(
                        "llm",
                        "A language model decides from what the rule sees; agents.conversations names the cassette.",
                        ObjectSchema.of(
                                        "llm",
                                        keys(ConversationsSchema.MIND.schema().keys()),
                                        fields -> new SteeredPolicy.ByModel(
                                                ConversationsSchema.mind(fields), fields.get(SteeredTraderKinds.EVERY)))
                                .checking(ConversationsSchema::checkTemperature)),
                Kind.of(
                        ProgramSpec.TYPE,
                        "Your own program, in any language, decides from what the rule sees.",
                        keys(ProgramKinds.COMMAND_KEYS),
                        fields -> new SteeredPolicy.ByProgram(
                                ProgramKinds.command(fields), fields.get(SteeredTraderKinds.EVERY))));
    }

    private static List<Key<?>> keys(List<Key<?>> own) {
        return Stream.<Key<?>>concat(own.stream(), Stream.of(SteeredTraderKinds.EVERY))
                .toList();
    }
}
