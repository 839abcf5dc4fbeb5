package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.model.Precision;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.stats.SequentialStopping;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Declares how many replications there are: a number, or as many as a precision takes. */
public final class ReplicationsSchema {
    private static final int MOST = 100_000;

    /**
     * How many replications there are.
     *
     * @param most their number, or the most there may be
     * @param precision what ends them earlier, or null
     */
    public record Count(int most, @Nullable Precision precision) {}

    private static final Key<Long> AT_LEAST = Key.withDefault(
            "at_least",
            new IntegerSchema(SequentialStopping.SAFE_START, MOST),
            "20",
            "Replications before precision is first checked. With too few, sampling noise can stop the run early.");
    private static final Key<Long> AT_MOST = Key.required(
            "at_most",
            new IntegerSchema(SequentialStopping.SAFE_START, MOST),
            "Maximum number of replications, even if the precision is not reached.");
    private static final Key<Double> HALF_WIDTH = Key.withDefault(
            "half_width",
            new NumberSchema(Range.above(0)),
            "0.05",
            "Target half-width of the confidence interval, as a fraction of the mean.");
    private static final Key<String> METRIC =
            Key.required("metric", ExpectationSchema.METRIC_NAME, "The metric whose precision is checked.");

    private static final SchemaNode<Count> PRECISION = ObjectSchema.of(
                    "a precision", List.of(AT_LEAST, AT_MOST, HALF_WIDTH, METRIC), ReplicationsSchema::precision)
            .checking(ReplicationsSchema::check);

    public static final SchemaNode<Count> EITHER = new EitherSchema<Count>(List.of(
            new Form<>(Shape.NUMBER, new IntegerSchema(1, MOST).map(count -> new Count(count.intValue(), null))),
            new Form<>(Shape.MAPPING, PRECISION)));

    private ReplicationsSchema() {}

    private static void check(Fields fields) {
        Long atLeast = fields.find(AT_LEAST);
        Long atMost = fields.find(AT_MOST);
        if (atLeast != null && atMost != null && atLeast > atMost) {
            fields.problem(AT_MOST, fields.reading().label() + ".at_most is below at_least, " + atLeast, "");
        }
    }

    private static Count precision(Fields fields) {
        int most = fields.get(AT_MOST).intValue();
        return new Count(
                most,
                new Precision(
                        new SequentialStopping(fields.get(AT_LEAST).intValue(), most, fields.get(HALF_WIDTH)),
                        fields.get(METRIC)));
    }
}
