package io.omerta.scenarios.load.schema;

import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.MindKinds;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.search.SearchMethod;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.agents.search.SearchSpec.Setting;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.ArrayList;
import java.util.List;

/** Declares searches. */
final class SearchSchema {
    private static final SchemaNode<String> VALUE = new EitherSchema<>(List.of(
            new Form<>(Shape.NUMBER, new IntegerSchema(Long.MIN_VALUE, Long.MAX_VALUE).map(String::valueOf)),
            new Form<>(Shape.TEXT, TextSchema.free("text", "250 ms"))));

    private static final Key<String> KEY =
            Key.required("key", TextSchema.free("a dotted key", "workload.interval"), "The setting that varies.");
    private static final Key<List<String>> VALUES = Key.required(
            "values",
            new ListSchema<>("values", VALUE, 2, 1000),
            "Candidate values, as YAML. The first is kept unless another is better.");
    private static final Key<Long> PLAYER = Key.withDefault(
            "player",
            new IntegerSchema(1, 10),
            "1",
            "For best-response: the index of the objective whose player controls it.");
    private static final Key<List<Setting>> VARY = Key.required(
            "vary",
            new ListSchema<>(
                    "settings",
                    ObjectSchema.of(
                            "a setting",
                            List.of(KEY, VALUES, PLAYER),
                            fields -> new Setting(
                                    fields.get(KEY),
                                    fields.get(VALUES),
                                    fields.get(PLAYER).intValue() - 1)),
                    1,
                    100),
            "The settings to vary.");

    private static final Key<String> MAXIMIZE =
            Key.optional("maximize", ExpectationSchema.METRIC_NAME, "minimize", "The metric to maximise.");
    private static final Key<String> MINIMIZE =
            Key.optional("minimize", ExpectationSchema.METRIC_NAME, "maximize", "The metric to minimise.");
    private static final Key<Double> UNFINISHED_AT_MOST = ExpectationSchema.unfinishedKey(
            "When minimising a time: the share of cases that may be unfinished. A run with more is ranked last.");
    private static final SchemaNode<Objective> OBJECTIVE = ObjectSchema.of(
                    "an objective", List.of(MAXIMIZE, MINIMIZE, UNFINISHED_AT_MOST), SearchSchema::objective)
            .withAlternatives(List.of(
                    new Alternative(List.of(MAXIMIZE), List.of()),
                    new Alternative(List.of(MINIMIZE), List.of(UNFINISHED_AT_MOST))));
    private static final Key<List<Objective>> OBJECTIVES = Key.required(
            "objectives",
            new ListSchema<>("objectives", OBJECTIVE, 1, 10),
            "The objective, or for best-response one per player.");
    private static final Key<SearchMethod> METHOD = Key.withDefault(
            "method",
            ChoiceSchema.of(SearchMethod.class),
            "evolution",
            "bandit: for a few noisy points, sampled repeatedly. cross-entropy, evolution: for many"
                    + " settings. best-response: for several players, until none gains by changing. climbing: a"
                    + " local search with few runs.");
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
                            fields.get(METHOD),
                            fields.get(VARY),
                            fields.get(OBJECTIVES),
                            fields.get(RUNS).intValue(),
                            (LlmMind) fields.find(ADVISER)))
            .checking(SearchSchema::check);

    private SearchSchema() {}

    private static Objective objective(Fields fields) {
        return fields.isGiven(MAXIMIZE)
                ? new Objective(fields.get(MAXIMIZE), true)
                : new Objective(
                        fields.get(MINIMIZE), false, ExpectationSchema.unfinishedAtMost(fields, UNFINISHED_AT_MOST));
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
        List<Setting> settings = fields.find(VARY);
        List<Objective> objectives = fields.find(OBJECTIVES);
        if (settings == null || objectives == null) {
            return;
        }
        List<String> keys = new ArrayList<>();
        for (Setting setting : settings) {
            if (setting.player() >= objectives.size()) {
                fields.problem(
                        VARY,
                        "\"" + setting.key() + "\" belongs to player " + (setting.player() + 1)
                                + ", but there are only " + objectives.size() + " objectives",
                        "");
            }
            if (keys.contains(setting.key())) {
                fields.problem(VARY, "\"" + setting.key() + "\" is given twice", "");
            }
            keys.add(setting.key());
        }
        if (objectives.size() > 1 && fields.find(METHOD) != SearchMethod.BEST_RESPONSE) {
            fields.problem(OBJECTIVES, "this method takes only one objective", "choose best-response");
        }
    }
}
