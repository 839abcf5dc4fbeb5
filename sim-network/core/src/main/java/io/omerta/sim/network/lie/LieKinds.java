package io.omerta.sim.network.lie;

import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** Declares the lies that all workloads share. */
public final class LieKinds {
    public static final Key<NodeSelector> NODES = Key.required("nodes", SelectorSchema.NODES, "The Byzantine nodes.");
    private static final Key<List<String>> MESSAGES = Key.withDefault(
            "messages",
            new ListSchema<>("names of messages", TextSchema.free("the name of a message", "VOTE"), 0, 100),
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

    private LieKinds() {}

    /**
     * @param alteration says how this workload alters a message
     * @param binder receives a lie and the place of its messages
     */
    public static <T> List<Kind<? extends T>> of(String alteration, BiFunction<Lie, Span, T> binder) {
        return List.of(
                kind(Lie.Type.WITHHOLD, "They never send these messages.", binder),
                kind(Lie.Type.ALTER, alteration, binder),
                kind(Lie.Type.REPEAT, "They send them once more.", binder));
    }

    private static <T> Kind<T> kind(Lie.Type type, String prose, BiFunction<Lie, Span, T> binder) {
        String name = type.name().toLowerCase(Locale.ROOT);
        boolean repeats = type == Lie.Type.REPEAT;
        List<Key<?>> keys = repeats
                ? List.of(NODES, MESSAGES, TO_HALF, PROBABILITY, AFTER)
                : List.of(NODES, MESSAGES, TO_HALF, PROBABILITY);
        return new Kind<>(
                name,
                prose,
                ObjectSchema.of(
                        name,
                        keys,
                        fields -> binder.apply(
                                new Lie(
                                        type,
                                        fields.get(NODES),
                                        fields.get(MESSAGES),
                                        fields.get(TO_HALF),
                                        fields.get(PROBABILITY),
                                        repeats ? fields.get(AFTER) : 0),
                                fields.span(MESSAGES))));
    }
}
