package io.omerta.scenarios.load.schema;

import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Declares comparisons of variants. */
public final class ComparisonSchema {
    /**
     * A comparison as declared.
     *
     * @param baseline null for the first variant
     */
    public record Draft(@Nullable String baseline, List<String> metrics) {}

    private static final Key<String> TO = Key.optional(
            "to",
            TextSchema.reference(Names.Kind.VARIANT, "fanout-4"),
            "the first variant",
            "The variant that the others are compared with.");
    private static final Key<List<String>> METRICS = Key.withDefault(
            "metrics",
            new ListSchema<>("metrics", ExpectationSchema.METRIC_NAME, 0, 1000),
            "[]",
            "The metrics to compare; empty means all. Each extra metric reduces the power of the adjusted tests.");

    public static final SchemaNode<Draft> DRAFT = ObjectSchema.of(
            "a comparison", List.of(TO, METRICS), fields -> new Draft(fields.find(TO), fields.get(METRICS)));

    private ComparisonSchema() {}
}
