package io.omerta.sim.agents.redteam.legal;

import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;
import java.util.function.Function;

/** The values that the declaration of a key allows by itself. */
public final class SchemaValues {
    /** Of a type that a model cannot be held to. */
    public static final Options NONE = new Options(List.of());

    private static final double NUMBER_MAX = 1e9;

    private SchemaValues() {}

    /**
     * @param times gives those of a duration, in the units that the plan uses
     * @param inner gives those of a list's element
     */
    public static Values of(
            SchemaNode<?> schema, Function<QuantitySchema, Numbers> times, Function<SchemaNode<?>, Values> inner) {
        return switch (schema) {
            case ChoiceSchema<?> choice ->
                new Options(List.copyOf(choice.options().keySet()));
            case ListSchema<?> list ->
                switch (inner.apply(list.element())) {
                    case Options options -> new NameList(options.names(), list.min(), list.max());
                    case Text text when list.min() <= 1 -> new TextList(text, list.min() == 0);
                    default -> NONE;
                };
            case BooleanSchema _ -> Flag.ANY;
            case QuantitySchema time when time.dimension() == Dimension.DURATION -> times.apply(time);
            case QuantitySchema quantity ->
                new Numbers(
                        quantity.min(),
                        quantity.max(),
                        quantity.dimension() == Dimension.MONEY
                                ? Numbers.MICRO_CREDITS
                                : List.of(new Numbers.Unit(
                                        quantity.dimension().format(1).substring(1), 1, 0)));
            case IntegerSchema whole -> new Numbers(whole.min(), whole.max(), Numbers.WHOLE);
            case NumberSchema number -> of(number.range());
            case ProbabilitySchema probability -> of(probability.range());
            default -> NONE;
        };
    }

    private static Numbers of(Range range) {
        return new Numbers(
                (long) Math.ceil(1e6 * Math.max(-NUMBER_MAX, range.low())) + (range.lowIsIn() ? 0 : 1),
                (long) Math.floor(1e6 * Math.min(NUMBER_MAX, range.high())) - (range.highIsIn() ? 0 : 1),
                Numbers.MILLIONTHS);
    }
}
