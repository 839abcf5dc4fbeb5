package io.omerta.scenarios.workload;

import io.omerta.scenarios.workload.PlanVocabulary.MoveType;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.Resolved;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The attacker of a workload whose key {@code liars} makes nodes withhold, alter and repeat messages. Each of those three types has the keys
 * {@code nodes}, {@code messages}, {@code to_half} and {@code probability}, and {@code repeat} also has {@code after}.
 */
public class LyingNodes implements Attacker {
    private static final String LIARS = "workload.liars";
    private static final int LIES = 3;
    private static final int DRAWN = 200;
    private static final List<String> TYPES =
            List.of("withhold", "alter", "alter", "repeat, after: 10 ms", "repeat, after: 2 s");

    private final SchemaNode<?> liars;
    private final Supplier<List<String>> messages;

    /**
     * @param liars the type of the key
     * @param messages as {@code NAME} or {@code NAME(field, field)}
     */
    public LyingNodes(SchemaNode<?> liars, Supplier<List<String>> messages) {
        this.liars = liars;
        this.messages = messages;
    }

    @Override
    public Control control() {
        return Control.DECLARED;
    }

    @Override
    public List<String> messages() {
        return messages.get();
    }

    @Override
    public List<String> moveKeys() {
        return List.of(LIARS);
    }

    @Override
    public Moves moves(Moves.Context context) {
        if (context.controlled().isEmpty()) {
            return Moves.NONE;
        }
        List<String> names = new ArrayList<>(List.of(""));
        messages().forEach(message -> names.add(Resolved.quote(message.replaceFirst("\\([^(]*\\)$", ""))));
        List<String> nodes = context.controlled().stream().map(Resolved::quote).toList();
        return Moves.adding(
                LIARS,
                IntStream.range(0, LIES)
                        .mapToObj(i -> Moves.optional(draw(nodes, names, context.streams().stream("hunt.liars", i)), 1))
                        .toList());
    }

    /** Lies of one controlled node or of all. */
    private static List<String> draw(List<String> nodes, List<String> messages, RandomStream stream) {
        return Stream.generate(() -> "{type: " + any(TYPES, stream) + ", nodes: "
                        + (stream.nextBoolean() ? nodes : List.of(any(nodes, stream))) + ", messages: ["
                        + any(messages, stream) + "], to_half: " + stream.nextBoolean() + ", probability: "
                        + (stream.nextBoolean() ? "1" : "0.5") + "}")
                .limit(DRAWN)
                .sorted()
                .toList();
    }

    private static String any(List<String> options, RandomStream stream) {
        return options.get(stream.nextInt(options.size()));
    }

    @Override
    public PlanVocabulary vocabulary() {
        UnionSchema<?> union = union(liars);
        List<MoveType> types = new ArrayList<>();
        for (String name : List.of("withhold", "alter", "repeat")) {
            UnionSchema.Kind<?> kind = Objects.requireNonNull(union.kinds().get(name), name);
            types.add(new MoveType(name, kind.prose(), kind.schema().keys(), "nodes"));
        }
        return PlanVocabulary.adding(LIARS, types);
    }

    private static UnionSchema<?> union(SchemaNode<?> schema) {
        return schema instanceof UnionSchema<?> union
                ? union
                : union(schema.inner().get(0));
    }
}
