package io.omerta.scenarios.load;

import io.omerta.sim.network.PathOverride;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Declares {@code network.links}: paths that differ from the preset for the whole run. */
final class PathsSchema {
    private static final Key<String> FROM =
            Key.required("from", TextSchema.reference(Names.Kind.NODE, "node_0"), "Sender.");
    private static final Key<String> TO =
            Key.required("to", TextSchema.reference(Names.Kind.NODE, "node_1"), "Receiver.");
    private static final Key<Long> DELAY = Key.optional(
            "delay",
            QuantitySchema.durationAtLeast(0),
            "the distribution's",
            "A fixed propagation delay, instead of the distribution.");
    private static final Key<Double> PATH_LOSS = Key.optional(
            "loss",
            ProbabilitySchema.probability(),
            "the connections'",
            "Loss probability, instead of the connections'.");
    private static final Key<Boolean> SYMMETRIC = Key.withDefault(
            "symmetric", new BooleanSchema(), "true", "Whether it also applies in the reverse direction.");

    record Path(String from, String to, @Nullable Long delay, @Nullable Double loss, boolean symmetric, Span span) {}

    private static final SchemaNode<Path> PATH = ObjectSchema.of(
                    "a path",
                    List.of(FROM, TO, DELAY, PATH_LOSS, SYMMETRIC),
                    fields -> new Path(
                            fields.get(FROM),
                            fields.get(TO),
                            fields.find(DELAY),
                            fields.find(PATH_LOSS),
                            fields.get(SYMMETRIC),
                            fields.span()))
            .checking(fields -> {
                if (fields.hasEntry("at") || fields.hasEntry("duration")) {
                    fields.reading()
                            .problem(
                                    fields.span(),
                                    "network.links holds for the whole run",
                                    "move this entry to faults and add type: link; its delay and loss then add to the usual ones");
                }
                String from = fields.find(FROM);
                if (from != null && from.equals(fields.find(TO))) {
                    fields.problem(TO, "a path needs two different nodes", "");
                }
                if (!fields.isGiven(DELAY) && !fields.isGiven(PATH_LOSS)) {
                    fields.problem(FROM, fields.reading().label() + " changes nothing", "add delay or loss");
                }
            });

    static final Key<List<Path>> LINKS = Key.withDefault(
            "links",
            new ListSchema<>("paths", PATH, 0, NodePopulation.MOST_NODES),
            "[]",
            "Overrides for paths between individual nodes, for the whole run; the fault link has a time.");

    private PathsSchema() {}

    static void checkPaths(Fields fields) {
        List<Path> paths = fields.find(LINKS);
        Set<List<String>> seen = new HashSet<>();
        if (paths == null) {
            return;
        }
        for (Path path : paths) {
            boolean again = !seen.add(List.of(path.from(), path.to()));
            boolean backAgain = path.symmetric() && !seen.add(List.of(path.to(), path.from()));
            if (again || backAgain) {
                fields.reading()
                        .problem(
                                path.span(),
                                "the path between " + path.from() + " and " + path.to() + " is given twice",
                                "");
            }
        }
    }

    static List<PathOverride> paths(Fields fields) {
        Names names = fields.reading().names();
        List<PathOverride> overrides = new ArrayList<>();
        for (Path path : fields.get(LINKS)) {
            int from = names.indexOf(Names.Kind.NODE, path.from());
            int to = names.indexOf(Names.Kind.NODE, path.to());
            long delayNanos = path.delay() == null ? -1 : path.delay();
            double loss = path.loss() == null ? Double.NaN : path.loss();
            overrides.add(new PathOverride(from, to, delayNanos, loss));
            if (path.symmetric()) {
                overrides.add(new PathOverride(to, from, delayNanos, loss));
            }
        }
        return overrides;
    }
}
