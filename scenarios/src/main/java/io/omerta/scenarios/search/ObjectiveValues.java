package io.omerta.scenarios.search;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the tries of a search are ranked by. A time that leaves out many cases is a lower bound, and cannot win by being short. */
public final class ObjectiveValues {
    private static final String RANKED_LAST = "they were ranked last: unfinished_at_most in the objective allows more";

    private final List<Objective> objectives;

    /** For each objective, the tries in which its mean left something out. */
    private final Map<Objective, Long> unfinished = new LinkedHashMap<>();

    private final Map<Objective, Long> seldom = new LinkedHashMap<>();
    private long tries;

    public ObjectiveValues(SearchSpec search) {
        this.objectives = search.objectives();
    }

    /**
     * Takes note of a try, and gives a value for each objective; NaN where it has none.
     *
     * @param result null if it came to none
     */
    public List<Double> add(@Nullable RunResult result) {
        tries++;
        List<Metric> metrics = result == null ? List.of() : result.metrics();
        return objectives.stream()
                .map(objective -> metrics.stream()
                        .filter(metric -> metric.name().equals(objective.metric()))
                        .findFirst()
                        .map(metric -> value(objective, metric))
                        .orElse(Double.NaN)) // a setting may put another workload in
                .toList();
    }

    private double value(Objective objective, Metric metric) {
        if (metric.meanUnfinished() > objective.unfinishedAtMost()) {
            unfinished.merge(objective, 1L, Long::sum);
            return objective.maximal() ? metric.estimate().value() : Double.NaN;
        }
        long observed = metric.estimate().count();
        int all = metric.perReplication().size();
        if (observed > 0 && all - observed > objective.unfinishedAtMost() * all) {
            seldom.merge(objective, 1L, Long::sum);
            return objective.maximal() ? metric.estimate().value() : Double.NaN;
        }
        return estimate(objective, metric).value();
    }

    /**
     * In the unit of the objective's target, if that has one.
     *
     * @throws io.omerta.scenarios.model.InvalidInputException if the metric measures something else
     */
    static Estimate estimate(Objective objective, Metric metric) {
        Estimate own = metric.estimate();
        if (objective.target() == null) {
            return own;
        }
        Expectation one = new Expectation(
                "target",
                metric.name(),
                null,
                Expectation.Over.MEAN,
                1.0,
                null,
                null,
                null,
                objective.target().unit());
        double size = Objects.requireNonNull(one.in(metric.unit()).atLeast());
        return new Estimate(
                own.value() / size, own.low() / size, own.high() / size, own.level(), own.method(), own.count());
    }

    /** A warning for each objective by which some tries could not be compared with the others. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        unfinished.forEach((objective, count) -> warnings.add(warning(
                objective,
                count,
                "excluded over " + NumberText.percentWritten(objective.unfinishedAtMost())
                        + " of its cases as unfinished; "
                        + (objective.maximal()
                                ? "these runs were ranked by the finished cases, which underestimates the time: also search on"
                                        + " the share that finishes"
                                : RANKED_LAST))));
        seldom.forEach((objective, count) -> warnings.add(warning(
                objective,
                count,
                "was observed in only some replications; "
                        + (objective.maximal() ? "the runs were ranked by those" : RANKED_LAST))));
        return warnings;
    }

    private String warning(Objective objective, long count, String what) {
        return Warnings.note("in " + NumberText.count(count) + " of the search's " + NumberText.count(tries) + " runs, "
                + objective.metric() + " " + what);
    }
}
