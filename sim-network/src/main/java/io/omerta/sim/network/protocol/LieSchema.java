package io.omerta.sim.network.protocol;

import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.function.Function;

/** Declares nodes that do not keep to a protocol. */
final class LieSchema {
    /** A lie as declared: what it names is known once the protocol is. */
    record Draft(Lie lie, String file, Span span) {}

    private static final Key<NodeSelector> NODES = Key.required("nodes", SelectorSchema.NODES, "The Byzantine nodes.");
    private static final Key<List<String>> MESSAGES = Key.withDefault(
            "messages",
            new ListSchema<>("names of messages", TextSchema.key("the name of a message", "VOTE"), 0, 100),
            "[]",
            "The affected messages; empty means all.");
    private static final Key<Boolean> TO_HALF = Key.withDefault(
            "to_half",
            new BooleanSchema(),
            "false",
            "Whether only messages to odd-numbered nodes are affected, so that the halves see different things.");
    private static final Key<Double> PROBABILITY = Key.withDefault(
            "probability", ProbabilitySchema.probability(), "1", "Probability that each such message is affected.");
    private static final Key<Long> AFTER =
            Key.withDefault("after", QuantitySchema.durationAtLeast(0), "1 s", "Delay before the repeat.");
    private static final Key<String> FILE = Key.required(
            "file",
            TextSchema.free("the path of a protocol file", "greedy.omt"),
            "The file that they run instead. It needs the same roles; messages unknown to the protocol"
                    + " are ignored.");

    static final SchemaNode<List<Draft>> LIST = new ListSchema<>(
            "liars",
            UnionSchema.of(
                    "a liar",
                    "type",
                    List.of(
                            kind(
                                    "withhold",
                                    "They never send these messages.",
                                    List.of(),
                                    fields -> new Lie.Withhold(told(fields))),
                            kind(
                                    "alter",
                                    "They change one field to another value of its type, and sign the result.",
                                    List.of(),
                                    fields -> new Lie.Alter(told(fields))),
                            kind(
                                    "repeat",
                                    "They send them once more.",
                                    List.of(AFTER),
                                    fields -> new Lie.Repeat(told(fields), fields.get(AFTER))),
                            new Kind<>(
                                    "run",
                                    "They run another protocol file.",
                                    ObjectSchema.of(
                                            "run",
                                            List.of(NODES, FILE),
                                            fields -> new Draft(
                                                    new Lie.Withhold(
                                                            new Lie.Told(fields.get(NODES), List.of(), false, 0)),
                                                    fields.get(FILE),
                                                    fields.span(FILE)))))),
            0,
            1000);

    private LieSchema() {}

    private static Kind<Draft> kind(String name, String prose, List<Key<?>> own, Function<Fields, Lie> binder) {
        List<Key<?>> keys = new java.util.ArrayList<>(List.of(NODES, MESSAGES, TO_HALF, PROBABILITY));
        keys.addAll(own);
        return new Kind<>(
                name,
                prose,
                ObjectSchema.of(name, keys, fields -> new Draft(binder.apply(fields), "", fields.span(MESSAGES))));
    }

    private static Lie.Told told(Fields fields) {
        return new Lie.Told(fields.get(NODES), fields.get(MESSAGES), fields.get(TO_HALF), fields.get(PROBABILITY));
    }
}
