package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.load.schema.LevelSchema.Level;
import io.omerta.scenarios.load.schema.LevelSchema.Levels;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.MindKinds;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.search.SearchMethod;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Declares searches. */
final class SearchSchema {
    /** A search tells the values of a range apart down to a thousandth of it. */
    private static final int RANGE_STEPS = 1000;

    private static final double TOLERANCE_SHARE = 0.05;

    private record Varied(Setting setting, int player) {}

    private static final Key<Long> PLAYER = Key.withDefault(
            "player",
            new IntegerSchema(1, 10),
            "1",
            "For best-response: the index of the objective whose player controls it.");
    private static final Key<List<Varied>> VARY = Key.required(
            "vary",
            new ListSchema<>(
                    "settings",
                    SettingSchema.with(
                            "a setting",
                            List.of(PLAYER),
                            (setting, fields) ->
                                    new Varied(setting, fields.get(PLAYER).intValue() - 1)),
                    1,
                    100),
            "The settings to vary. The first value of each is kept unless another is better.");

    private static final Key<String> MAXIMIZE =
            Key.optional("maximize", ExpectationSchema.METRIC_NAME, "minimize", "The metric to maximise.");
    private static final Key<String> MINIMIZE =
            Key.optional("minimize", ExpectationSchema.METRIC_NAME, "maximize", "The metric to minimise.");
    private static final Key<String> METRIC = Key.optional(
            "metric", ExpectationSchema.METRIC_NAME, "maximize or minimize", "The metric to bring to a target.");
    private static final Key<Level> TARGET = Key.optional(
            "target",
            LevelSchema.in(Range.ANY),
            "needed with metric",
            "The value to calibrate to: a number in the metric's unit, or a quantity.");
    private static final Key<Level> TOLERANCE = Key.optional(
            "tolerance",
            LevelSchema.in(new Range(0, false, Double.POSITIVE_INFINITY, false)),
            "a twentieth of the target",
            "How far from the target the metric may stay, in a unit of the target's kind.");
    private static final Key<Double> UNFINISHED_AT_MOST = ExpectationSchema.unfinishedKey(
            "When minimising or calibrating a time: the share of cases that may be unfinished. A run with more is ranked last.");
    private static final SchemaNode<Objective> OBJECTIVE = ObjectSchema.of(
                    "an objective",
                    List.of(MAXIMIZE, MINIMIZE, METRIC, TARGET, TOLERANCE, UNFINISHED_AT_MOST),
                    SearchSchema::objective)
            .withAlternatives(List.of(
                    new Alternative(List.of(MAXIMIZE), List.of()),
                    new Alternative(List.of(MINIMIZE), List.of()),
                    new Alternative(List.of(METRIC, TARGET), List.of(TOLERANCE))))
            .checking(SearchSchema::checkObjective);
    private static final Key<List<Objective>> OBJECTIVES = Key.required(
            "objectives",
            new ListSchema<>("objectives", OBJECTIVE, 1, 10),
            "The objective; several targets, to be met together; or for best-response one objective per player.");
    private static final Key<SearchMethod> METHOD = Key.optional(
            "method",
            ChoiceSchema.of(SearchMethod.class),
            "pattern if a setting is a range, else evolution",
            "bandit: for a few noisy points, sampled repeatedly. cross-entropy, evolution: for many"
                    + " settings. best-response: for several players, until none gains by changing. climbing: a"
                    + " local search with few runs. pattern: for ranges, in ever smaller steps.");
    private static final Key<Long> RUNS = Key.withDefault(
            "runs", new IntegerSchema(1, 1_000_000), "100", "Budget: runs of the scenario with all its replications.");

    private static final Key<Mind> ADVISER = Key.optional(
            "adviser",
            MindKinds.UNION,
            "the method picks the values",
            "A language model (type: llm) that sees all results so far and picks the next values, in place of \"method\".");

    static final SchemaNode<SearchSpec> SEARCH = ObjectSchema.of(
                    "a search",
                    List.of(METHOD, VARY, OBJECTIVES, RUNS, ADVISER),
                    fields -> new SearchSpec(
                            method(fields),
                            fields.get(VARY).stream()
                                    .map(SearchSchema::searched)
                                    .toList(),
                            fields.get(OBJECTIVES),
                            fields.get(RUNS).intValue(),
                            (LlmMind) fields.find(ADVISER)))
            .checking(SearchSchema::check);

    private SearchSchema() {}

    private static SearchMethod method(Fields fields) {
        boolean ranges =
                fields.get(VARY).stream().anyMatch(varied -> varied.setting().isRange());
        return Objects.requireNonNullElse(fields.find(METHOD), ranges ? SearchMethod.PATTERN : SearchMethod.EVOLUTION);
    }

    private static SearchSpec.Setting searched(Varied varied) {
        Setting setting = varied.setting();
        if (!setting.isRange()) {
            return new SearchSpec.Setting(
                    setting.key(),
                    setting.axis().values(),
                    varied.player(),
                    setting.axis().companions(),
                    false);
        }
        List<String> steps = IntStream.rangeClosed(0, RANGE_STEPS)
                .mapToObj(step -> setting.factor().at((double) step / RANGE_STEPS))
                .distinct()
                .toList();
        return new SearchSpec.Setting(setting.key(), steps, varied.player(), Map.of(), true);
    }

    private static Objective objective(Fields fields) {
        if (fields.isGiven(MAXIMIZE)) {
            return new Objective(fields.get(MAXIMIZE), true);
        }
        double unfinished = ExpectationSchema.unfinishedAtMost(fields, UNFINISHED_AT_MOST);
        return fields.isGiven(MINIMIZE)
                ? new Objective(fields.get(MINIMIZE), false, unfinished)
                : new Objective(fields.get(METRIC), false, unfinished, target(fields));
    }

    /** Null if the target and its tolerance have no unit in common. */
    private static SearchSpec.@Nullable Target target(Fields fields) {
        Level target = fields.get(TARGET);
        Level tolerance = Objects.requireNonNullElse(
                fields.find(TOLERANCE), new Level(Math.abs(target.value()) * TOLERANCE_SHARE, target.unit()));
        Levels both = LevelSchema.common(List.of(target, tolerance));
        return both == null
                ? null
                : new SearchSpec.Target(both.values().get(0), both.values().get(1), both.unit());
    }

    private static void checkObjective(Fields fields) {
        if (fields.isGiven(MAXIMIZE) && fields.isGiven(UNFINISHED_AT_MOST)) {
            fields.problem(
                    UNFINISHED_AT_MOST, "\"unfinished_at_most\" cannot be combined with \"maximize\"", "remove it");
        }
        if (!fields.isGiven(TARGET)) {
            return;
        }
        SearchSpec.Target target = target(fields);
        if (target == null) {
            fields.problem(TOLERANCE, "the target and its tolerance must have units of one kind", "");
        } else if (target.tolerance() == 0) {
            fields.problem(TARGET, "a target of 0 needs a tolerance", "add one, such as \"tolerance: 0.01\"");
        }
    }

    private static void check(Fields fields) {
        Mind adviser = fields.find(ADVISER);
        if (adviser != null && !(adviser instanceof LlmMind)) {
            fields.problem(ADVISER, "an adviser is a language model", "give it \"type: llm\"");
        } else if (adviser != null && fields.find(METHOD) == SearchMethod.BEST_RESPONSE) {
            fields.problem(
                    ADVISER,
                    "an adviser serves one objective, so it cannot be combined with best-response",
                    "remove one of the two");
        }
        List<Varied> settings = fields.find(VARY);
        List<Objective> objectives = fields.find(OBJECTIVES);
        if (settings == null || objectives == null) {
            return;
        }
        SettingSchema.checkEachOnce(
                fields, settings.stream().map(Varied::setting).toList());
        for (Varied varied : settings) {
            String key = "\"" + varied.setting().key() + "\"";
            if (varied.player() >= objectives.size()) {
                fields.problem(
                        VARY,
                        key + " belongs to player " + (varied.player() + 1) + ", but there are only "
                                + objectives.size() + " objectives",
                        "");
            }
            if (adviser != null && varied.setting().isRange()) {
                fields.problem(VARY, "an adviser picks from lists of values, and " + key + " is a range", "add steps");
            }
        }
        boolean together = adviser == null && objectives.stream().allMatch(objective -> objective.target() != null);
        if (objectives.size() > 1 && !together && fields.find(METHOD) != SearchMethod.BEST_RESPONSE) {
            fields.problem(
                    OBJECTIVES, "this method takes only one objective", "choose best-response, or give each a target");
        }
    }
}
