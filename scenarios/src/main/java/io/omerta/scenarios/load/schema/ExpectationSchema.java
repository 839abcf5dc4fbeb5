package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.load.schema.LevelSchema.Level;
import io.omerta.scenarios.load.schema.LevelSchema.Levels;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Attack.Claim;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.Expectation.Over;
import io.omerta.scenarios.model.Expectation.Share;
import io.omerta.scenarios.model.Expectation.Target;
import io.omerta.scenarios.model.Expectation.Tolerance;
import io.omerta.scenarios.model.Expectation.Value;
import io.omerta.sim.record.Metric;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.YamlNode;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares expectations. */
public final class ExpectationSchema {
    private static final String METRIC_PATTERN = "[A-Za-z][A-Za-z0-9_./-]{0,99}";

    public static final SchemaNode<String> METRIC_NAME =
            new TextSchema("the name of a metric", METRIC_PATTERN, "network.delay_mean", null);

    private static final Key<Double> ABSOLUTE = Key.optional(
            "absolute", new NumberSchema(Range.atLeast(0)), "another form", "Difference in the metric's unit.");
    private static final Key<Level> ABSOLUTE_LEVEL = Key.optional(
            "absolute",
            LevelSchema.in(Range.atLeast(0)),
            "another form",
            "Difference, in the metric's unit or with its own.");
    private static final Key<Double> RELATIVE = Key.optional(
            "relative", new NumberSchema(Range.atLeast(0)), "another form", "Fraction of the value compared with.");
    private static final Key<Double> STANDARD_ERRORS = Key.optional(
            "standard_errors",
            new NumberSchema(Range.above(0)),
            "another form",
            "Standard errors of the mean over replications.");

    static final SchemaNode<Tolerance> TOLERANCE_FORMS = ObjectSchema.exactlyOne(
            "a tolerance", List.of(ABSOLUTE, RELATIVE, STANDARD_ERRORS), ExpectationSchema::tolerance);

    /** A tolerance as written; a difference may have a unit. */
    private record Margin(@Nullable Level absolute, @Nullable Tolerance other) {}

    private static final SchemaNode<Margin> MARGIN = ObjectSchema.exactlyOne(
            "a tolerance",
            List.of(ABSOLUTE_LEVEL, RELATIVE, STANDARD_ERRORS),
            fields ->
                    new Margin(fields.find(ABSOLUTE_LEVEL), fields.isGiven(ABSOLUTE_LEVEL) ? null : tolerance(fields)));

    private static final Key<String> ID = Key.optional(
            "id", TextSchema.key("an identifier", "coverage-is-high"), "its position in the list", "Name in reports.");
    private static final Key<String> METRIC = Key.required("metric", METRIC_NAME, "The metric to check.");
    private static final Key<String> VARIANT = Key.optional(
            "variant",
            TextSchema.reference(Names.Kind.VARIANT, "fanout-4"),
            "every variant",
            "The variant to which it applies.");
    private static final Key<Over> OVER = Key.withDefault(
            "over",
            ChoiceSchema.of(Over.class),
            "mean",
            "What is checked. mean: the mean over replications. every, any: all replications, or at"
                    + " least one. interval: the one-sided confidence bounds of the mean. rate: the share of"
                    + " replications in which the condition holds.");
    private static final Key<Level> AT_LEAST = Key.optional(
            "at_least",
            LevelSchema.in(Range.ANY),
            "no lower bound",
            "Lower bound: a number in the metric's unit, or a quantity with a unit.");
    private static final Key<Level> AT_MOST = Key.optional(
            "at_most",
            LevelSchema.in(Range.ANY),
            "no upper bound",
            "Upper bound: a number in the metric's unit, or a quantity with a unit.");
    /** What a metric should equal, as written: a level, or another metric. */
    private record Equal(@Nullable Level level, @Nullable String metric) {}

    private static final Key<Equal> EQUALS = Key.optional(
            "equals",
            new EitherSchema<Equal>(List.of(
                    new Form<>(Shape.NUMBER, LevelSchema.in(Range.ANY).map(level -> new Equal(level, null))),
                    new Form<>(
                            Shape.TEXT,
                            new TextSchema(
                                            "the name of a metric or a quantity with its unit",
                                            METRIC_PATTERN + "|" + LevelSchema.PATTERN,
                                            "network.delay_mean",
                                            null)
                                    .refine(ExpectationSchema::equal)))),
            "no target",
            "The value to equal within the tolerance: a number, a quantity with its unit, or the name of another metric.");
    private static final Key<Margin> TOLERANCE =
            Key.optional("tolerance", MARGIN, "no target", "Largest allowed difference from equals.");

    private static final Key<Double> IN_AT_LEAST = Key.optional(
            "in_at_least",
            ProbabilitySchema.share(),
            "no lower limit",
            "With \"over: rate\": the smallest share of replications in which the condition must hold.");
    private static final Key<Double> IN_AT_MOST = Key.optional(
            "in_at_most",
            ProbabilitySchema.share(),
            "no upper limit",
            "With \"over: rate\": the largest share of replications in which the condition may hold.");

    private static final Key<Double> UNFINISHED_AT_MOST =
            unfinishedKey("For a time-to-event metric: the share of cases that may be unfinished (censored). Above it,"
                    + " a verdict that they could change is inconclusive.");

    /** What is said of a metric. */
    private static final List<Key<?>> STATEMENT =
            List.of(OVER, AT_LEAST, AT_MOST, IN_AT_LEAST, IN_AT_MOST, EQUALS, TOLERANCE, UNFINISHED_AT_MOST);

    private static final SchemaNode<Expectation> ONE = ObjectSchema.of(
                    "an expectation", withStatement(ID, METRIC, VARIANT), fields -> bind(fields, METRIC))
            .checking(fields -> check(fields, METRIC));

    private static final Key<String> CLAIMED_METRIC =
            Key.optional(METRIC.name(), METRIC_NAME, "required without a property", "The metric to check.");
    private static final Key<String> PROPERTY = Key.optional(
            "property",
            TextSchema.key("the id of a property", "books-converge"),
            "a statement about a metric",
            "A checked property that must not be violated.");

    /** A statement about an attack: an expectation of every variant, or a property of runs. */
    static final SchemaNode<Claim> CLAIM = ObjectSchema.<Claim>of(
                    "a statement about an attack",
                    withStatement(ID, PROPERTY, CLAIMED_METRIC),
                    fields -> fields.isGiven(PROPERTY)
                            ? new Attack.Property(fields.get(PROPERTY))
                            : new Attack.Measured(bind(fields, CLAIMED_METRIC)))
            .withAlternatives(List.of(
                    new Alternative(List.of(CLAIMED_METRIC), withStatement(ID)),
                    new Alternative(List.of(PROPERTY), List.of())))
            .checking(fields -> {
                if (!fields.isGiven(PROPERTY)) {
                    check(fields, CLAIMED_METRIC);
                }
            });

    public static final SchemaNode<List<Expectation>> LIST = new ListSchema<>("expectations", ONE, 0, 10_000)
            .refine((expectations, node, reading) -> {
                Set<String> ids = new HashSet<>();
                for (Expectation expectation : expectations) {
                    if (!ids.add(expectation.id())) {
                        reading.problem(node.span(), "duplicate expectation id \"" + expectation.id() + "\"", "");
                    }
                }
                return expectations;
            });

    private ExpectationSchema() {}

    private static List<Key<?>> withStatement(Key<?>... first) {
        return Stream.concat(Arrays.stream(first), STATEMENT.stream()).toList();
    }

    /** The share of unfinished cases that is allowed. Where it is not given, resolved scenarios do not have it either. */
    static Key<Double> unfinishedKey(String description) {
        return Key.optional(
                "unfinished_at_most",
                ProbabilitySchema.share(),
                String.valueOf(Metric.HARMLESS_UNFINISHED),
                description);
    }

    static double unfinishedAtMost(Fields fields, Key<Double> key) {
        return Objects.requireNonNullElse(fields.find(key), Metric.HARMLESS_UNFINISHED);
    }

    private static void check(Fields fields, Key<String> metric) {
        checkShare(fields);
        if (!fields.isGiven(AT_LEAST) && !fields.isGiven(AT_MOST) && !fields.isGiven(EQUALS)) {
            fields.problem(metric, fields.reading().label() + " expects nothing", "add at_least, at_most or equals");
        }
        if (fields.isGiven(EQUALS) && !fields.isGiven(TOLERANCE)) {
            fields.problem(
                    EQUALS, fields.reading().label() + " has no tolerance", "add \"tolerance: {relative: 0.05}\"");
        }
        if (fields.isGiven(TOLERANCE) && !fields.isGiven(EQUALS)) {
            fields.problem(TOLERANCE, fields.reading().label() + " has a tolerance but no equals", "add equals");
        }
        List<Level> bounds = levels(fields.find(AT_LEAST), fields.find(AT_MOST));
        Levels common = LevelSchema.common(bounds);
        if (common != null
                && bounds.size() == 2
                && common.values().get(0) > common.values().get(1)) {
            fields.problem(AT_LEAST, fields.reading().label() + " cannot hold: at_least is above at_most", "");
        }
        if (LevelSchema.common(levels(fields)) == null) {
            fields.problem(
                    metric,
                    fields.reading().label() + " mixes values with and without units, or has incompatible units",
                    "give all of them in units of one kind");
        }
        Margin margin = fields.find(TOLERANCE);
        if (margin != null && margin.other() instanceof Expectation.StandardErrors && fields.find(OVER) != Over.MEAN) {
            fields.problem(TOLERANCE, "standard_errors needs \"over: mean\"", "");
        }
    }

    private static void checkShare(Fields fields) {
        boolean limited = fields.isGiven(IN_AT_LEAST) || fields.isGiven(IN_AT_MOST);
        if (fields.find(OVER) == Over.RATE && !limited) {
            fields.problem(
                    OVER,
                    fields.reading().label() + " has no limit on the share of replications",
                    "add \"in_at_most: 0.01\" or \"in_at_least: 0.95\", for example");
        }
        if (fields.find(OVER) != Over.RATE && limited) {
            fields.problem(
                    fields.isGiven(IN_AT_LEAST) ? IN_AT_LEAST : IN_AT_MOST,
                    fields.reading().label() + " limits a share of replications, but does not check a rate",
                    "add \"over: rate\"");
        }
        Double atLeast = fields.find(IN_AT_LEAST);
        Double atMost = fields.find(IN_AT_MOST);
        if (atLeast != null && atMost != null && atLeast > atMost) {
            fields.problem(IN_AT_LEAST, fields.reading().label() + " cannot hold: in_at_least is above in_at_most", "");
        }
    }

    private static @Nullable Equal equal(String text, YamlNode node, Reading reading) {
        if (text.matches(METRIC_PATTERN)) {
            return new Equal(null, text);
        }
        SchemaNode.Bound<Level> level = LevelSchema.in(Range.ANY).read(node, reading);
        return level == null ? null : new Equal(level.value(), null);
    }

    /** Every level that an expectation gives, in the order in which {@link #bind} takes them. */
    private static List<Level> levels(Fields fields) {
        Equal equal = fields.find(EQUALS);
        Margin margin = fields.find(TOLERANCE);
        return levels(
                fields.find(AT_LEAST),
                fields.find(AT_MOST),
                equal == null ? null : equal.level(),
                margin == null ? null : margin.absolute());
    }

    private static List<Level> levels(@Nullable Level... levels) {
        return Arrays.stream(levels).filter(Objects::nonNull).toList();
    }

    private static Tolerance tolerance(Fields fields) {
        if (fields.isGiven(ABSOLUTE)) {
            return new Expectation.Absolute(fields.get(ABSOLUTE));
        }
        return fields.isGiven(RELATIVE)
                ? new Expectation.Relative(fields.get(RELATIVE))
                : new Expectation.StandardErrors(fields.get(STANDARD_ERRORS));
    }

    private static Expectation bind(Fields fields, Key<String> metric) {
        String id = fields.find(ID);
        Levels levels = Objects.requireNonNull(LevelSchema.common(levels(fields)));
        Iterator<Double> values = levels.values().iterator();
        Double atLeast = fields.isGiven(AT_LEAST) ? values.next() : null;
        Double atMost = fields.isGiven(AT_MOST) ? values.next() : null;
        return new Expectation(
                id == null ? fields.reading().path() : id,
                fields.get(metric),
                fields.find(VARIANT),
                fields.get(OVER),
                atLeast,
                atMost,
                fields.isGiven(EQUALS) ? target(fields.get(EQUALS), fields.get(TOLERANCE), values) : null,
                fields.find(OVER) == Over.RATE ? new Share(fields.find(IN_AT_LEAST), fields.find(IN_AT_MOST)) : null,
                levels.unit(),
                unfinishedAtMost(fields, UNFINISHED_AT_MOST));
    }

    private static Target target(Equal equal, Margin margin, Iterator<Double> values) {
        Value value = equal.metric() == null
                ? new Expectation.Constant(values.next())
                : new Expectation.OtherMetric(equal.metric());
        Tolerance other = margin.other();
        return new Target(value, other == null ? new Expectation.Absolute(values.next()) : other);
    }
}
