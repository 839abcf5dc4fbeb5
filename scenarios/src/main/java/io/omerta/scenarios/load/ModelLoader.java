package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Change;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.ConversationsSchema;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Reads a language model and its cassette from command-line values, with the keys and checks of scenario files. */
public final class ModelLoader {
    private ModelLoader() {}

    /** From "key=value" settings, of which later ones win. */
    public static LlmMind mind(List<String> settings) {
        return (LlmMind) read("model", ConversationsSchema.MIND.schema(), settings);
    }

    /** Reads the cassette, which may be missing unless it is to be replayed. */
    public static Conversations.Rules rules(Path cassette, boolean replays) {
        Conversations.Rules read = read(
                "campaign",
                ConversationsSchema.RULES,
                List.of("cassette=" + Resolved.quote(cassette.toString()), replays ? "mode=replay" : "mode=record"));
        // A scenario's new cassette has the prompt version of owners, and a campaign's that of attackers.
        return new Conversations.Rules(read.mode(), read.cassette(), read.recordings(), read.origin(), read.budget());
    }

    private static <T> T read(String what, SchemaNode<T> schema, List<String> settings) {
        Problems problems = new Problems();
        YamlNode tree = new YamlNode.Mapping(new Span(Source.argument(String.join(" ", settings)), 1, 1, 1), List.of());
        for (String setting : settings) {
            Change change = Change.ofArgument(setting, problems);
            tree = change == null ? tree : change.apply(tree, problems);
        }
        SchemaNode.Bound<T> bound = schema.read(
                tree,
                new Reading(
                        what, "", new FilesBeside(Path.of("")), Extensions.shipped(), problems, new Names(problems)));
        Refusal.ofAny(problems);
        return Objects.requireNonNull(bound).value();
    }
}
