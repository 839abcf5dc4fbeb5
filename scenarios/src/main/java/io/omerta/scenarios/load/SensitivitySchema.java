package io.omerta.scenarios.load;

import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Declares the part of a sweep that asks which settings matter. */
final class SensitivitySchema {
    private static final int MOST_POINTS = 50_000;

    /** How the points are chosen. */
    enum Method {
        MORRIS,
        SOBOL
    }

    private enum Spacing {
        LINEAR,
        LOGARITHMIC
    }

    /** A factor and where its key is written: problems that its values cause are shown there. */
    private record Placed(Factor factor, Span span) {}

    /** What is asked for; the design follows from it and the seed of the scenario. */
    record Draft(List<Placed> factors, Method method, int trajectories, int levels, int rows) {
        Sensitivity sensitivity(long seed) {
            return new Sensitivity(
                    factors.stream().map(Placed::factor).toList(),
                    method == Method.MORRIS
                            ? new Sensitivity.Morris(trajectories, levels)
                            : new Sensitivity.Sobol(rows),
                    seed);
        }

        /** The changes of the points at some places. */
        List<ScenarioSchema.VariantDraft> points(List<double[]> places, Span sweep) {
            List<ScenarioSchema.VariantDraft> points = new ArrayList<>();
            for (double[] at : places) {
                List<YamlNode.Entry> changes = new ArrayList<>();
                for (int i = 0; i < at.length; i++) {
                    Factor factor = factors.get(i).factor();
                    Span span = factors.get(i).span();
                    changes.add(new YamlNode.Entry(
                            factor.key(),
                            span,
                            new YamlNode.Scalar(
                                    span, factor.at(at[i]), factor.unit().isEmpty())));
                }
                points.add(new ScenarioSchema.VariantDraft(
                        "point " + (points.size() + 1), sweep, new YamlNode.Mapping(sweep, changes)));
            }
            return points;
        }

        double size() {
            double one = factors.size();
            return method == Method.MORRIS ? trajectories * (one + 1) : rows * (one + 2);
        }
    }

    private static final Key<String> KEY =
            Key.required("key", TextSchema.free("a dotted key", "workload.fanout"), "The setting that varies.");
    private static final Key<Double> FROM = Key.required("from", new NumberSchema(Range.ANY), "Its lowest value.");
    private static final Key<Double> TO = Key.required("to", new NumberSchema(Range.ANY), "Its highest value.");
    private static final Key<Spacing> SPACING = Key.withDefault(
            "spacing",
            ChoiceSchema.of(Spacing.class),
            "linear",
            "Whether values are spaced linearly or logarithmically.");
    private static final Key<Boolean> WHOLE =
            Key.withDefault("whole", new BooleanSchema(), "false", "Whether it takes whole numbers only.");
    private static final Key<String> UNIT = Key.optional(
            "unit", TextSchema.free("a unit", "ms"), "a plain number", "The unit in which its range is given.");

    private static final SchemaNode<Placed> FACTOR = ObjectSchema.of(
                    "a factor", List.of(KEY, FROM, TO, SPACING, WHOLE, UNIT), SensitivitySchema::factor)
            .checking(SensitivitySchema::checkRange);

    static final Key<Method> METHOD = Key.optional(
            "method",
            ChoiceSchema.of(Method.class),
            "every combination of the axes",
            "Method of sensitivity analysis: morris screens factors with few points; sobol estimates"
                    + " each factor's share of the variance.");
    static final Key<List<Placed>> FACTORS = Key.optional(
            "factors",
            new ListSchema<>("factors", FACTOR, 1, 200),
            "needed with a method",
            "The settings that a method varies, all at once.");
    static final Key<Long> TRAJECTORIES = Key.optional(
            "trajectories",
            new IntegerSchema(2, 10_000),
            "10 with morris",
            "Number of Morris trajectories. Each needs one point per factor, plus one.");
    static final Key<Long> LEVELS = Key.optional(
            "levels",
            new IntegerSchema(2, 100).refine((levels, node, reading) -> {
                if (levels % 2 != 0) {
                    reading.problem(node.span(), reading.label() + " must be even; " + levels + " is not", "such as 4");
                }
                return levels;
            }),
            "4 with morris",
            "Number of Morris levels per factor.");
    static final Key<Long> ROWS = Key.optional(
            "rows",
            new IntegerSchema(2, 100_000),
            "256 with sobol",
            "Sobol sample size, ideally a power of two. Each row needs one point per factor, plus two.");

    private SensitivitySchema() {}

    private static Placed factor(Fields fields) {
        String unit = fields.find(UNIT);
        return new Placed(
                new Factor(
                        fields.get(KEY),
                        fields.get(FROM),
                        fields.get(TO),
                        fields.get(SPACING) == Spacing.LOGARITHMIC,
                        fields.get(WHOLE),
                        unit == null ? "" : unit),
                fields.span(KEY));
    }

    private static void checkRange(Fields fields) {
        Double from = fields.find(FROM);
        Double to = fields.find(TO);
        if (from == null || to == null) {
            return;
        }
        if (!(from < to)) {
            fields.problem(TO, fields.reading().label() + " must end above where it begins", "");
        }
        if (fields.find(SPACING) == Spacing.LOGARITHMIC && !(from > 0)) {
            fields.problem(FROM, "a logarithmic range must begin above 0", "or use \"spacing: linear\"");
        }
    }

    /** Checks what concerns the whole sweep. */
    static void check(Fields sweep, Key<List<String>> metrics) {
        Method method = sweep.find(METHOD);
        if (method == null) {
            return;
        }
        List<String> shown = sweep.find(metrics);
        if (shown != null && shown.isEmpty()) {
            sweep.problem(metrics, "a sensitivity analysis needs a list of metrics", "add \"metrics: [...]\"");
        }
        refuse(sweep, method == Method.SOBOL ? List.of(TRAJECTORIES, LEVELS) : List.of(ROWS), method);
        List<Placed> factors = sweep.find(FACTORS);
        if (factors == null) {
            return;
        }
        Set<String> keys = new HashSet<>();
        for (Placed each : factors) {
            if (!keys.add(each.factor().key())) {
                sweep.reading()
                        .problem(each.span(), "\"" + each.factor().key() + "\" is a factor already", "remove one");
            }
        }
        if (draft(sweep).size() > MOST_POINTS) {
            sweep.problem(FACTORS, "the sweep has more than " + MOST_POINTS + " points", "use fewer factors or rows");
        }
    }

    private static void refuse(Fields sweep, List<Key<Long>> keys, Method method) {
        for (Key<Long> key : keys) {
            if (sweep.isGiven(key)) {
                sweep.problem(
                        key,
                        "\"" + key.name() + "\" does not apply to the method "
                                + (method == Method.SOBOL ? "sobol" : "morris"),
                        "remove it");
            }
        }
    }

    static Draft draft(Fields sweep) {
        return new Draft(
                sweep.get(FACTORS),
                sweep.get(METHOD),
                either(sweep, TRAJECTORIES, 10),
                either(sweep, LEVELS, 4),
                either(sweep, ROWS, 256));
    }

    private static int either(Fields sweep, Key<Long> key, int otherwise) {
        Long given = sweep.find(key);
        return given == null ? otherwise : given.intValue();
    }
}
