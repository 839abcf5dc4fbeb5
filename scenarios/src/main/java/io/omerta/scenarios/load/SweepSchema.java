package io.omerta.scenarios.load;

import io.omerta.scenarios.load.schema.ExpectationSchema;
import io.omerta.scenarios.load.schema.LevelSchema;
import io.omerta.scenarios.load.schema.LevelSchema.Level;
import io.omerta.scenarios.load.schema.LevelSchema.Levels;
import io.omerta.scenarios.load.yaml.YamlReader;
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
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Declares sweeps. */
final class SweepSchema {
    private static final int MOST_POINTS = 10_000;
    /** So that 0.1 to 0.3 in steps gives 0.2, not 0.2000000000000000111. */
    private static final MathContext STEP_DIGITS = new MathContext(12);

    private static final MathContext RATIO_DIGITS = new MathContext(3);

    /**
     * A sweep as declared, without its points.
     *
     * @param sensitivity what is asked for instead of every combination of the axes, or null
     */
    record Draft(
            List<Sweep.Axis> axes, SensitivitySchema.@Nullable Draft sensitivity, List<String> metrics, Span span) {
        /** The changes of each point, the last axis varying fastest. */
        List<ScenarioSchema.VariantDraft> points() {
            List<ScenarioSchema.VariantDraft> points =
                    List.of(new ScenarioSchema.VariantDraft("", span, new YamlNode.Mapping(span, List.of())));
            for (Sweep.Axis axis : axes) {
                List<ScenarioSchema.VariantDraft> longer = new ArrayList<>();
                for (ScenarioSchema.VariantDraft point : points) {
                    for (int i = 0; i < axis.values().size(); i++) {
                        longer.add(with(point, axis, i));
                    }
                }
                points = longer;
            }
            return points;
        }

        private ScenarioSchema.VariantDraft with(ScenarioSchema.VariantDraft point, Sweep.Axis axis, int i) {
            List<YamlNode.Entry> changes = new ArrayList<>(point.changes().entries());
            String value = axis.values().get(i);
            changes.add(new YamlNode.Entry(axis.key(), span, node(value)));
            axis.companions().forEach((key, values) -> changes.add(new YamlNode.Entry(key, span, node(values.get(i)))));
            String name = (point.name().isEmpty() ? "" : point.name() + ", ") + axis.key() + "=" + value;
            return new ScenarioSchema.VariantDraft(name, span, new YamlNode.Mapping(span, changes));
        }

        /** An object stands in flow style; all else is a single value. */
        private YamlNode node(String value) {
            if (!value.startsWith("{")) {
                return new YamlNode.Scalar(span, value, true);
            }
            return Objects.requireNonNull(YamlReader.read(Source.argument(value), value, "value", new Problems()));
        }
    }

    private record Value(String text, boolean number) {}

    private static final SchemaNode<Value> VALUE = new EitherSchema<Value>(List.of(
            new Form<>(
                    Shape.NUMBER, new NumberSchema(Range.ANY).refine((number, node, reading) -> number(number, node))),
            new Form<>(Shape.TEXT, TextSchema.free("text", "250 ms").map(text -> new Value(text, false))),
            new Form<>(Shape.TRUTH, new BooleanSchema().map(truth -> new Value(truth.toString(), false))),
            new Form<>(Shape.MAPPING, new AnySchema().map(kind -> new Value(kind.asYaml(), false)))));

    /** How values lie between the first and the last. */
    private enum Scale {
        /** With equal differences. */
        LINEAR,
        /** With equal ratios. */
        LOG
    }

    private static final Key<String> KEY =
            Key.required("key", TextSchema.free("a dotted key", "workload.fanout"), "The setting that varies.");
    private static final Key<String> LABEL = Key.optional(
            "label",
            TextSchema.free("text", "share of crashed nodes"),
            "the key",
            "What the titles, axes and legends of a sweep's charts call the setting.");
    private static final Key<List<Value>> VALUES = Key.optional(
            "values", new ListSchema<>("values", VALUE, 1, 1000), "from, to and steps", "The values that it takes.");
    private static final Key<Level> FROM = Key.optional(
            "from",
            LevelSchema.in(Range.ANY),
            "values",
            "The first of evenly spaced values, with its unit if it has one.");
    private static final Key<Level> TO =
            Key.optional("to", LevelSchema.in(Range.ANY), "values", "The last of evenly spaced values.");
    private static final Key<Long> STEPS =
            Key.optional("steps", new IntegerSchema(2, 1000), "values", "Number of evenly spaced values.");

    private static final Key<Scale> SCALE = Key.optional(
            "scale",
            ChoiceSchema.of(Scale.class),
            "linear",
            "Spacing of the values: linear, with equal differences; log, with equal ratios, rounded to"
                    + " three digits.");
    private static final Key<Map<String, List<Value>>> WITH = Key.optional(
            "with",
            new MapSchema<>(null, "workload.interval", new ListSchema<>("values", VALUE, 1, 1000)),
            "it varies alone",
            "Other settings that change together with it, each with as many values.");

    static final SchemaNode<Sweep.Axis> AXIS = ObjectSchema.of(
                    "an axis", List.of(KEY, LABEL, VALUES, FROM, TO, STEPS, SCALE, WITH), SweepSchema::axis)
            .checking(SweepSchema::check);

    private static final Key<List<Sweep.Axis>> AXES = Key.optional(
            "axes",
            new ListSchema<>("axes", AXIS, 1, 10),
            "needed without a method",
            "The settings to vary; every combination of values is a point.");
    private static final Key<List<String>> METRICS = Key.withDefault(
            "metrics",
            new ListSchema<>("metrics", ExpectationSchema.METRIC_NAME, 0, 1000),
            "[]",
            "The metrics to show; empty means all. The table and charts have these and the leading metrics.");

    static final SchemaNode<Draft> DRAFT = ObjectSchema.of(
                    "a sweep",
                    List.of(
                            AXES,
                            SensitivitySchema.METHOD,
                            SensitivitySchema.FACTORS,
                            SensitivitySchema.TRAJECTORIES,
                            SensitivitySchema.LEVELS,
                            SensitivitySchema.ROWS,
                            METRICS),
                    SweepSchema::draft)
            .withAlternatives(List.of(
                    new Alternative(List.of(AXES), List.of()),
                    new Alternative(
                            List.of(SensitivitySchema.METHOD, SensitivitySchema.FACTORS),
                            List.of(SensitivitySchema.TRAJECTORIES, SensitivitySchema.LEVELS, SensitivitySchema.ROWS))))
            .checking(SweepSchema::checkSize)
            .checking(fields -> checkEachOnce(fields, AXES))
            .checking(fields -> SensitivitySchema.check(fields, METRICS));

    private SweepSchema() {}

    private static Draft draft(Fields fields) {
        List<Sweep.Axis> axes = fields.find(AXES);
        return axes == null
                ? new Draft(List.of(), SensitivitySchema.draft(fields), fields.get(METRICS), fields.span())
                : new Draft(axes, null, fields.get(METRICS), fields.span());
    }

    private static void check(Fields fields) {
        boolean range = fields.isGiven(FROM) && fields.isGiven(TO) && fields.isGiven(STEPS);
        boolean anyOfRange = fields.isGiven(FROM) || fields.isGiven(TO) || fields.isGiven(STEPS);
        if (fields.isGiven(VALUES) ? anyOfRange : !range) {
            fields.problem(
                    KEY, fields.reading().label() + " needs either values, or from, to and steps", "give one of them");
            return;
        }
        Level from = fields.find(FROM);
        Level to = fields.find(TO);
        Levels ends = from == null || to == null ? null : LevelSchema.common(List.of(from, to));
        if (from != null && to != null && ends == null) {
            fields.problem(TO, "the first and the last value must have units of one kind", "");
        }
        if (fields.isGiven(SCALE) && fields.isGiven(VALUES)) {
            fields.problem(SCALE, "a list of values has no scale", "remove it, or give from, to and steps");
        } else if (fields.find(SCALE) == Scale.LOG
                && ends != null
                && ends.values().stream().anyMatch(end -> end <= 0)) {
            fields.problem(FROM, "a log scale needs from and to above 0", "");
        }
        checkCompanions(fields);
    }

    private static void checkCompanions(Fields fields) {
        Map<String, List<Value>> companions = fields.find(WITH);
        List<Value> values = fields.find(VALUES);
        Long steps = fields.find(STEPS);
        int count = values != null ? values.size() : steps == null ? -1 : steps.intValue();
        if (companions == null || count < 0) {
            return;
        }
        companions.forEach((key, others) -> {
            if (others.size() != count) {
                fields.problem(
                        WITH,
                        "\"" + key + "\" has " + others.size() + " values; its axis has " + count,
                        "give the same number of values");
            }
        });
    }

    /** Every setting that varies along some axes. */
    static List<String> keys(List<Sweep.Axis> axes) {
        List<String> keys = new ArrayList<>();
        for (Sweep.Axis axis : axes) {
            keys.add(axis.key());
            keys.addAll(axis.companions().keySet());
        }
        return keys;
    }

    /** Of two values for one setting only one could count. */
    static void checkEachOnce(Fields fields, Key<List<Sweep.Axis>> axes) {
        Set<String> seen = new HashSet<>();
        for (String key : keys(Objects.requireNonNullElse(fields.find(axes), List.of()))) {
            if (!seen.add(key)) {
                fields.problem(axes, "\"" + key + "\" varies twice", "remove one");
            }
        }
    }

    private static void checkSize(Fields fields) {
        List<Sweep.Axis> axes = fields.find(AXES);
        if (axes == null) {
            return;
        }
        double points = 1;
        for (Sweep.Axis axis : axes) {
            points *= axis.values().size();
        }
        if (points > MOST_POINTS) {
            fields.problem(AXES, "the sweep has more than " + MOST_POINTS + " points", "use fewer values");
        }
    }

    private static Sweep.Axis axis(Fields fields) {
        String label = Objects.requireNonNullElse(fields.find(LABEL), fields.get(KEY));
        Map<String, List<String>> companions = new LinkedHashMap<>();
        Map<String, List<Value>> others = fields.find(WITH);
        if (others != null) {
            others.forEach((key, values) ->
                    companions.put(key, values.stream().map(Value::text).toList()));
        }
        List<Value> values = fields.find(VALUES);
        if (values != null) {
            return new Sweep.Axis(
                    fields.get(KEY),
                    values.stream().map(Value::text).toList(),
                    values.stream().allMatch(Value::number),
                    companions,
                    label);
        }
        Levels ends = Objects.requireNonNull(LevelSchema.common(List.of(fields.get(FROM), fields.get(TO))));
        int steps = fields.get(STEPS).intValue();
        List<String> between = new ArrayList<>();
        for (int i = 0; i < steps; i++) {
            BigDecimal value = fields.find(SCALE) == Scale.LOG ? onLogScale(ends, i, steps) : evenly(ends, i, steps);
            between.add(text(value) + (ends.unit().isEmpty() ? "" : " " + ends.unit()));
        }
        return new Sweep.Axis(fields.get(KEY), between, ends.unit().isEmpty(), companions, label);
    }

    private static BigDecimal evenly(Levels ends, int i, int steps) {
        BigDecimal from = exact(ends.values().get(0));
        BigDecimal span = exact(ends.values().get(1)).subtract(from);
        return from.add(span.multiply(BigDecimal.valueOf(i)).divide(BigDecimal.valueOf(steps - 1), STEP_DIGITS));
    }

    private static BigDecimal onLogScale(Levels ends, int i, int steps) {
        double from = ends.values().get(0);
        double to = ends.values().get(1);
        if (i == 0 || i == steps - 1) {
            return exact(i == 0 ? from : to);
        }
        return new BigDecimal(from * StrictMath.pow(to / from, i / (steps - 1.0)), RATIO_DIGITS);
    }

    /** Whole numbers as they are written: a seed has more digits than a double. */
    private static Value number(double number, YamlNode node) {
        String written = node.asYaml();
        return new Value(text(written.matches("[-+]?[0-9]+") ? new BigDecimal(written) : exact(number)), true);
    }

    private static BigDecimal exact(double value) {
        return BigDecimal.valueOf(value);
    }

    private static String text(BigDecimal value) {
        return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
    }
}
