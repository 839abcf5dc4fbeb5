package io.omerta.scenarios.load;

import io.omerta.scenarios.load.schema.ExpectationSchema;
import io.omerta.scenarios.load.schema.Setting;
import io.omerta.scenarios.load.schema.SettingSchema;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares sweeps: a grid of axes, or factors with a method that chooses the points. */
final class SweepSchema {
    private static final int FOLDERS_MAX = 10_000;
    private static final int POINTS_MAX = 50_000;

    /**
     * A sweep as declared, without its points.
     *
     * @param method null for every combination of the values
     */
    record Draft(List<Setting> settings, Sensitivity.@Nullable Method method, List<String> metrics, Span span) {}

    private enum Method {
        MORRIS,
        SOBOL,
        LATIN_HYPERCUBE
    }

    private static final Key<List<Setting>> AXES = Key.optional(
            "axes",
            new ListSchema<>("axes", SettingSchema.AXIS, 1, 10),
            "needed without a method",
            "The settings to vary; every combination of values is a point.");
    private static final Key<Method> METHOD = Key.optional(
            "method",
            ChoiceSchema.of(Method.class),
            "every combination of the axes",
            "How points are chosen: latin-hypercube fills the ranges evenly; morris screens factors with few points; sobol estimates each factor's share of the variance.");
    private static final Key<List<Setting>> FACTORS = Key.optional(
            "factors",
            new ListSchema<>("factors", SettingSchema.FACTOR, 1, 200),
            "needed with a method",
            "The settings that a method varies, all at once.");
    private static final Key<Long> POINTS = Key.optional(
            "points",
            new IntegerSchema(2, FOLDERS_MAX),
            "ten per factor with latin-hypercube",
            "Number of points of a Latin hypercube.");
    private static final Key<Long> TRAJECTORIES = Key.optional(
            "trajectories",
            new IntegerSchema(2, 10_000),
            "10 with morris",
            "Number of Morris trajectories. Each needs one point per factor, plus one.");
    private static final Key<Long> LEVELS = Key.optional(
            "levels",
            new IntegerSchema(2, 100).refine((levels, node, reading) -> {
                if (levels % 2 != 0) {
                    reading.problem(node.span(), reading.label() + " must be even; " + levels + " is not", "such as 4");
                }
                return levels;
            }),
            "4 with morris",
            "Number of Morris levels per factor.");
    private static final Key<Long> ROWS = Key.optional(
            "rows",
            new IntegerSchema(2, 100_000),
            "256 with sobol",
            "Sobol sample size, ideally a power of two. Each row needs one point per factor, plus two.");
    private static final Key<List<String>> METRICS = Key.withDefault(
            "metrics",
            new ListSchema<>("metrics", ExpectationSchema.METRIC_NAME, 0, 1000),
            "[]",
            "The metrics to show; empty means all. The table and charts have these and the leading metrics.");

    static final SchemaNode<Draft> DRAFT = ObjectSchema.of(
                    "a sweep",
                    List.of(AXES, METHOD, FACTORS, POINTS, TRAJECTORIES, LEVELS, ROWS, METRICS),
                    SweepSchema::draft)
            .withAlternatives(List.of(
                    new Alternative(List.of(AXES), List.of()),
                    new Alternative(List.of(METHOD, FACTORS), List.of(POINTS, TRAJECTORIES, LEVELS, ROWS))))
            .checking(fields -> SettingSchema.checkEachOnce(fields, fields.find(AXES)))
            .checking(fields -> SettingSchema.checkEachOnce(fields, fields.find(FACTORS)))
            .checking(SweepSchema::checkGrid)
            .checking(SweepSchema::checkMethod);

    private SweepSchema() {}

    private static Draft draft(Fields fields) {
        List<Setting> axes = fields.find(AXES);
        return new Draft(
                axes == null ? fields.get(FACTORS) : axes,
                axes == null ? method(fields) : null,
                fields.get(METRICS),
                fields.span());
    }

    private static Sensitivity.Method method(Fields fields) {
        return switch (fields.get(METHOD)) {
            case MORRIS -> new Sensitivity.Morris(either(fields, TRAJECTORIES, 10), either(fields, LEVELS, 4));
            case SOBOL -> new Sensitivity.Sobol(either(fields, ROWS, 256));
            case LATIN_HYPERCUBE ->
                new Sensitivity.LatinHypercube(
                        either(fields, POINTS, 10 * fields.get(FACTORS).size()));
        };
    }

    private static int either(Fields fields, Key<Long> key, int otherwise) {
        Long given = fields.find(key);
        return given == null ? otherwise : given.intValue();
    }

    /** Every setting that varies along some axes. */
    static List<String> keys(List<Sweep.Axis> axes) {
        return axes.stream().flatMap(axis -> axis.keys().stream()).toList();
    }

    private static void checkGrid(Fields fields) {
        double points = 1;
        for (Setting axis : Objects.requireNonNullElse(fields.find(AXES), List.<Setting>of())) {
            points *= axis.axis().values().size();
        }
        if (points > FOLDERS_MAX) {
            fields.problem(
                    AXES,
                    "the sweep has more than " + FOLDERS_MAX + " points",
                    "use fewer values, or method: latin-hypercube");
        }
    }

    private static void checkMethod(Fields fields) {
        Method method = fields.find(METHOD);
        if (method == null) {
            return;
        }
        List<Key<Long>> own = switch (method) {
            case MORRIS -> List.of(TRAJECTORIES, LEVELS);
            case SOBOL -> List.of(ROWS);
            case LATIN_HYPERCUBE -> List.of(POINTS);
        };
        for (Key<Long> key : List.of(POINTS, TRAJECTORIES, LEVELS, ROWS)) {
            if (fields.isGiven(key) && !own.contains(key)) {
                fields.problem(
                        key,
                        "\"" + key.name() + "\" does not apply to the method "
                                + method.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        "remove it");
            }
        }
        if (method != Method.LATIN_HYPERCUBE && fields.get(METRICS).isEmpty()) {
            fields.problem(METRICS, "a sensitivity analysis needs a list of metrics", "add \"metrics: [...]\"");
        }
        List<Setting> factors = fields.get(FACTORS);
        double points = switch (method(fields)) {
            case Sensitivity.Morris morris -> morris.trajectories() * (factors.size() + 1.0);
            case Sensitivity.Sobol sobol -> sobol.rows() * (factors.size() + 2.0);
            case Sensitivity.LatinHypercube cube -> cube.points();
        };
        if (points > POINTS_MAX) {
            fields.problem(FACTORS, "the sweep has more than " + POINTS_MAX + " points", "use fewer factors or rows");
        }
        if (method(fields) instanceof Sensitivity.Morris morris) {
            factors.stream()
                    .filter(factor ->
                            !factor.isRange() && factor.axis().values().size() > morris.levels())
                    .forEach(factor -> fields.reading()
                            .problem(
                                    factor.span(),
                                    "\"" + factor.key() + "\" has more values than the " + morris.levels()
                                            + " levels that morris visits",
                                    "raise sweep.levels"));
        }
    }
}
