package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.load.schema.LevelSchema.Level;
import io.omerta.scenarios.load.schema.LevelSchema.Levels;
import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.schema.AnySchema;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.YamlNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares a setting that varies: by its values, or by a range. */
public final class SettingSchema {
    /** So that 0.1 to 0.3 in steps gives 0.2, not 0.2000000000000000111. */
    private static final MathContext STEP_DIGITS = new MathContext(12);

    private static final MathContext RATIO_DIGITS = new MathContext(3);

    private record Value(String text, boolean number) {}

    private static final SchemaNode<Value> VALUE = new EitherSchema<Value>(List.of(
            new Form<>(
                    Shape.NUMBER, new NumberSchema(Range.ANY).refine((number, node, reading) -> number(number, node))),
            new Form<>(Shape.TEXT, TextSchema.free("text", "250 ms").map(text -> new Value(text, false))),
            new Form<>(Shape.TRUTH, new BooleanSchema().map(truth -> new Value(truth.toString(), false))),
            new Form<>(Shape.MAPPING, new AnySchema().map(kind -> new Value(kind.asYaml(), false)))));

    private enum Scale {
        LINEAR,
        LOG
    }

    private enum Spacing {
        LINEAR,
        LOGARITHMIC
    }

    private static final Key<String> KEY =
            Key.required("key", TextSchema.free("a dotted key", "workload.fanout"), "The setting that varies.");
    private static final Key<String> LABEL = Key.optional(
            "label", TextSchema.free("text", "share of crashed nodes"), "the key", "What charts call the setting.");
    private static final Key<List<Value>> VALUES = valuesKey(1);

    /** A factor with one value would have no effect to estimate. */
    private static final Key<List<Value>> CHOICES = valuesKey(2);

    private static final Key<Level> FROM = Key.optional(
            "from", LevelSchema.in(Range.ANY), "values", "The first value of a range, with its unit if it has one.");
    private static final Key<Level> TO =
            Key.optional("to", LevelSchema.in(Range.ANY), "values", "The last value of a range.");
    private static final Key<Long> STEPS = Key.optional(
            "steps",
            new IntegerSchema(2, 1000),
            "the whole range, for a factor or search",
            "Number of evenly spaced values of the range.");
    private static final Key<Scale> SCALE = Key.optional(
            "scale",
            ChoiceSchema.of(Scale.class),
            "linear",
            "Spacing within the range: linear, with equal differences; log, with equal ratios. Steps of log are rounded to three digits.");
    private static final Key<Spacing> SPACING =
            Key.optional("spacing", ChoiceSchema.of(Spacing.class), "scale", "Another way to write scale.");
    private static final Key<Boolean> WHOLE =
            Key.optional("whole", new BooleanSchema(), "false", "Whether the range has whole numbers only.");
    private static final Key<String> UNIT = Key.optional(
            "unit",
            TextSchema.free("a unit", "ms"),
            "as written",
            "The unit of values or ends that are plain numbers.");
    private static final Key<Map<String, List<Value>>> WITH = Key.optional(
            "with",
            new MapSchema<>(null, "workload.interval", new ListSchema<>("values", VALUE, 1, 1000)),
            "it varies alone",
            "Other settings that change together with it, each with as many values.");

    /** One with a list of values, or a range in steps. */
    public static final SchemaNode<Setting> AXIS =
            ObjectSchema.of("an axis", keys(VALUES), SettingSchema::setting).checking(fields -> check(fields, false));

    /** One that may also be a whole range. */
    public static final SchemaNode<Setting> FACTOR = with("a factor", List.of(), (setting, fields) -> setting);

    private SettingSchema() {}

    private static Key<List<Value>> valuesKey(int least) {
        return Key.optional(
                "values",
                new ListSchema<>("values", VALUE, least, 1000),
                "a range",
                "The values that it takes: numbers, quantities, words or objects.");
    }

    private static List<Key<?>> keys(Key<List<Value>> values) {
        return List.of(KEY, LABEL, values, FROM, TO, STEPS, SCALE, SPACING, WHOLE, UNIT, WITH);
    }

    private static boolean isListed(Fields fields) {
        return fields.isGiven(VALUES) || fields.isGiven(CHOICES);
    }

    /** A factor with further keys. */
    static <T> SchemaNode<T> with(String noun, List<Key<?>> further, BiFunction<Setting, Fields, T> binder) {
        return ObjectSchema.of(
                        noun,
                        Stream.concat(keys(CHOICES).stream(), further.stream()).toList(),
                        fields -> binder.apply(setting(fields), fields))
                .checking(fields -> check(fields, true));
    }

    /** Of two values for one key only one could count. */
    public static void checkEachOnce(Fields fields, @Nullable List<Setting> settings) {
        Set<String> seen = new HashSet<>();
        for (Setting setting : Objects.requireNonNullElse(settings, List.<Setting>of())) {
            for (String key : setting.keys()) {
                if (!seen.add(key)) {
                    fields.reading().problem(setting.span(), "\"" + key + "\" varies twice", "remove one");
                }
            }
        }
    }

    /** @param whole whether a range needs no steps */
    private static void check(Fields fields, boolean whole) {
        boolean range = fields.isGiven(FROM) && fields.isGiven(TO) && (whole || fields.isGiven(STEPS));
        if (isListed(fields) ? Stream.of(FROM, TO, STEPS).anyMatch(fields::isGiven) : !range) {
            fields.problem(
                    KEY,
                    fields.reading().label() + " needs either values, or "
                            + (whole ? "from and to" : "from, to and steps"),
                    "give one of them");
            return;
        }
        if (range && !checkRange(fields)) {
            return;
        }
        if (!range) {
            Stream.of(SCALE, SPACING, WHOLE)
                    .filter(fields::isGiven)
                    .forEach(key -> fields.problem(
                            key,
                            "a list of values has no " + (key.equals(WHOLE) ? "range of whole numbers" : "scale"),
                            "remove it, or give from, to and steps"));
        }
        if (range && !fields.isGiven(STEPS)) {
            if (fields.isGiven(WITH)) {
                fields.problem(
                        WITH, "other settings can only change with a list of values", "add steps, or give values");
            }
            return;
        }
        int count = values(fields).size();
        if (whole && count < 2) {
            fields.problem(KEY, fields.reading().label() + " has only one value", "give at least two");
        }
        companions(fields).forEach((key, others) -> {
            if (others.size() != count) {
                fields.problem(
                        WITH,
                        "\"" + key + "\" has " + others.size() + " values; its axis has " + count,
                        "give the same number of values");
            }
        });
    }

    private static boolean checkRange(Fields fields) {
        int before = fields.reading().problems().count();
        Levels ends = ends(fields);
        if (ends == null) {
            fields.problem(TO, "the first and the last value must have units of one kind", "");
            return false;
        }
        if (fields.isGiven(SCALE) && fields.isGiven(SPACING)) {
            fields.problem(SPACING, "\"spacing\" says the same as \"scale\"", "remove it");
        }
        if (isLogarithmic(fields) && ends.values().stream().anyMatch(end -> end <= 0)) {
            fields.problem(FROM, "a log scale needs from and to above 0", "or use a linear scale");
        }
        if (!fields.isGiven(STEPS) && ends.values().get(0) >= ends.values().get(1)) {
            fields.problem(TO, fields.reading().label() + " must end above where it begins", "");
        }
        return fields.reading().problems().count() == before;
    }

    private static Setting setting(Fields fields) {
        String key = fields.get(KEY);
        String label = Objects.requireNonNullElse(fields.find(LABEL), key);
        if (isListed(fields) || fields.isGiven(STEPS)) {
            List<Value> values = values(fields);
            return new Setting(
                    Factor.of(new Sweep.Axis(
                            key, texts(values), values.stream().allMatch(Value::number), companions(fields), label)),
                    fields.span(KEY));
        }
        Levels ends = Objects.requireNonNull(ends(fields));
        return new Setting(
                new Factor(
                        key,
                        ends.values().get(0),
                        ends.values().get(1),
                        isLogarithmic(fields),
                        isWhole(fields),
                        ends.unit(),
                        label,
                        null),
                fields.span(KEY));
    }

    private static boolean isLogarithmic(Fields fields) {
        return fields.find(SPACING) == Spacing.LOGARITHMIC || fields.find(SCALE) == Scale.LOG;
    }

    private static boolean isWhole(Fields fields) {
        return Objects.requireNonNullElse(fields.find(WHOLE), false);
    }

    private static String unit(Fields fields) {
        return Objects.requireNonNullElse(fields.find(UNIT), "");
    }

    /** Null if they have no unit in common. */
    private static @Nullable Levels ends(Fields fields) {
        String unit = unit(fields);
        return LevelSchema.common(Stream.of(fields.get(FROM), fields.get(TO))
                .map(end -> end.unit().isEmpty() ? new Level(end.value(), unit) : end)
                .toList());
    }

    private static Map<String, List<String>> companions(Fields fields) {
        Map<String, List<String>> companions = new LinkedHashMap<>();
        Objects.requireNonNullElse(fields.find(WITH), Map.<String, List<Value>>of())
                .forEach((key, values) -> companions.put(key, texts(values)));
        return companions;
    }

    private static List<String> texts(List<Value> values) {
        return values.stream().map(Value::text).toList();
    }

    /** Those that are listed, or the steps of the range; steps that round to the same whole number are one. */
    private static List<Value> values(Fields fields) {
        if (isListed(fields)) {
            String unit = unit(fields);
            return fields.get(fields.isGiven(VALUES) ? VALUES : CHOICES).stream()
                    .map(value -> value.number() ? in(unit, value.text()) : value)
                    .toList();
        }
        Levels ends = Objects.requireNonNull(ends(fields));
        int steps = fields.get(STEPS).intValue();
        Stream<BigDecimal> between = IntStream.range(0, steps)
                .mapToObj(i -> isLogarithmic(fields) ? onLogScale(ends, i, steps) : evenly(ends, i, steps));
        return (isWhole(fields)
                        ? between.map(value -> value.setScale(0, RoundingMode.HALF_UP))
                                .distinct()
                        : between)
                .map(value -> in(ends.unit(), text(value)))
                .toList();
    }

    private static Value in(String unit, String number) {
        return new Value(unit.isEmpty() ? number : number + " " + unit, unit.isEmpty());
    }

    private static BigDecimal evenly(Levels ends, int i, int steps) {
        BigDecimal from = BigDecimal.valueOf(ends.values().get(0));
        BigDecimal span = BigDecimal.valueOf(ends.values().get(1)).subtract(from);
        return from.add(span.multiply(BigDecimal.valueOf(i)).divide(BigDecimal.valueOf(steps - 1), STEP_DIGITS));
    }

    private static BigDecimal onLogScale(Levels ends, int i, int steps) {
        double from = ends.values().get(0);
        double to = ends.values().get(1);
        if (i == 0 || i == steps - 1) {
            return BigDecimal.valueOf(i == 0 ? from : to);
        }
        return new BigDecimal(from * StrictMath.pow(to / from, i / (steps - 1.0)), RATIO_DIGITS);
    }

    /** Whole numbers as they are written: a seed has more digits than a double. */
    private static Value number(double number, YamlNode node) {
        String written = node.asYaml();
        return new Value(
                text(written.matches("[-+]?[0-9]+") ? new BigDecimal(written) : BigDecimal.valueOf(number)), true);
    }

    private static String text(BigDecimal value) {
        return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
    }
}
