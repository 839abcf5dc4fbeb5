package io.omerta.scenarios.load.schema;

import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.Quantities;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares values that are numbers, or quantities with their unit. */
public final class LevelSchema {
    static final String PATTERN = "[-+]?[0-9][0-9.]*([eE][-+]?[0-9]{1,2})? ?[^0-9.\\s]\\S*";
    private static final String PERCENT = " ?%";

    /**
     * A value as written.
     *
     * @param value how many of the unit
     * @param unit its symbol; empty for a plain number
     */
    public record Level(double value, String unit) {
        private String text() {
            return value + " " + unit;
        }
    }

    /** Several values in one unit. */
    public record Levels(List<Double> values, String unit) {}

    private LevelSchema() {}

    /** @param range of the number, whatever its unit */
    public static SchemaNode<Level> in(Range range) {
        return new EitherSchema<Level>(List.of(
                new Form<>(Shape.NUMBER, new NumberSchema(range).map(number -> new Level(number, ""))),
                new Form<>(
                        Shape.TEXT,
                        new TextSchema("a quantity with its unit", PATTERN, "250 ms", null)
                                .refine((text, node, reading) -> quantity(text, range, node, reading)))));
    }

    private static @Nullable Level quantity(String text, Range range, YamlNode node, Reading reading) {
        Quantities read = Quantities.of(List.of(text));
        if (read == null && text.matches("[-+]?[0-9.]+" + PERCENT)) {
            return new Level(Double.parseDouble(text.replaceFirst(PERCENT, "")), "%");
        }
        if (read == null) {
            reading.problem(
                    node.span(),
                    "unknown unit in " + reading.label(),
                    "durations are in ns, us, ms, s, min, h or d; sizes in B, kB, MB or GB; or write a plain number in"
                            + " the metric's unit");
            return null;
        }
        double value = read.values().get(0);
        if (!range.contains(value)) {
            reading.problem(node.span(), reading.label() + " must be a quantity" + range.describe(), "");
            return null;
        }
        return new Level(value, read.unit());
    }

    /** The values in one unit; null if they have none in common. */
    public static @Nullable Levels common(List<Level> levels) {
        String first = levels.isEmpty() ? "" : levels.get(0).unit();
        if (levels.stream().allMatch(level -> level.unit().equals(first))) {
            return new Levels(levels.stream().map(Level::value).toList(), first);
        }
        if (levels.stream().anyMatch(level -> level.unit().isEmpty())) {
            return null;
        }
        Quantities quantities = Quantities.of(levels.stream().map(Level::text).toList());
        return quantities == null
                ? null
                : new Levels(
                        quantities.values(), Objects.requireNonNull(quantities).unit());
    }
}
