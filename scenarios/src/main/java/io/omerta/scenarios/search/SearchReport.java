package io.omerta.scenarios.search;

import io.omerta.reports.answer.Quantity;
import io.omerta.reports.text.NumberText;
import io.omerta.reports.text.Sentence;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.Search.Trial;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds to the report of the run that a search has found how it was found. */
public final class SearchReport {
    private static final int MOST_ROWS = 10;
    private static final String PROGRESS = "search-progress";

    private SearchReport() {}

    /**
     * The report with what was tried and what came of it.
     *
     * @param shown the run with the changes that the search ended with
     * @param again null if there was no second look
     * @param verdicts of the search as a whole, as are the warnings
     * @param first tables that lead the others
     */
    public static RunResult of(
            RunResult shown,
            SearchSpec spec,
            Found found,
            @Nullable SecondLook again,
            List<Verdict> verdicts,
            List<String> warnings,
            List<Table> first) {
        List<Table> tables = new ArrayList<>(first);
        tables.add(table(spec, found));
        List<String> notes = new ArrayList<>(shown.notes());
        notes.addAll(warnings);
        if (again == null) {
            notes.add(Warnings.note(
                    "the best point could not be run on new seeds, so its result may be optimistic; repeat it"
                            + " with another --seed"));
        } else {
            tables.add(table(spec, found, again));
        }
        tables.addAll(shown.tables());
        List<Chart> charts = new ArrayList<>(List.of(chart(spec, found)));
        charts.addAll(shown.charts());
        return new RunResult(
                shown.scenario(),
                shown.title(),
                shown.description(),
                shown.completion(),
                shown.manifest(),
                shown.resolvedScenario(),
                verdicts,
                shown.metrics(),
                tables,
                charts,
                notes,
                new Highlights(
                        answer(spec.objectives().get(0), found, again),
                        List.of(PROGRESS),
                        shown.highlights().stretches(),
                        shown.highlights().losses()),
                shown.identifiedWarnings());
    }

    /** What the first objective came to, and by which changes. */
    private static String answer(Objective objective, Found found, @Nullable SecondLook again) {
        if (again == null) {
            return Sentence.of(List.of("on the seeds of the search, " + objective.metric() + " is "
                    + NumberText.significant(found.best().metrics().get(0), 4) + " instead of "
                    + NumberText.significant(found.trials().get(0).metrics().get(0), 4) + ", with "
                    + changes(found.best())));
        }
        String label = measured(again.found(), objective).map(Quantity::label).orElse(objective.metric());
        String told = label + ", on new seeds: " + text(again.found(), objective);
        return found.best().equals(found.trials().get(0))
                ? Sentence.of(List.of(told, "the search found nothing better than its starting point"))
                : Sentence.of(List.of(told + " instead of " + text(again.beginning(), objective) + ", with "
                        + changes(found.best())));
    }

    /** Empty if a setting has put in a workload that does not measure it. */
    private static Optional<Quantity> measured(RunResult result, Objective objective) {
        return Quantity.of(result.metrics()).stream()
                .filter(quantity -> quantity.name().equals(objective.metric()))
                .findFirst();
    }

    private static String text(RunResult result, Objective objective) {
        return measured(result, objective)
                .map(quantity -> quantity.text(quantity.values().get(0)))
                .orElse(NumberText.NOT_OBSERVED);
    }

    /** In the metric's own unit, like the table of the search beside it. */
    private static String cell(RunResult result, Objective objective) {
        return measured(result, objective)
                .map(quantity -> new Quantity(quantity.name(), quantity.label(), quantity.unit(), quantity.values())
                        .text(quantity.values().get(0)))
                .orElse(NumberText.NOT_OBSERVED);
    }

    private static Table table(SearchSpec spec, Found found, SecondLook again) {
        RunResult.Manifest run = again.found().manifest();
        List<List<String>> rows = new ArrayList<>(List.of(row(spec, found.best(), again.found())));
        if (!found.best().equals(found.trials().get(0))) {
            rows.add(row(spec, found.trials().get(0), again.beginning()));
        }
        return new Table(
                "search-again",
                "Best point and starting point, on new seeds",
                "Means with confidence intervals, from --seed " + run.seed() + " --replications " + run.replications()
                        + ". Quote these figures: on the search's own seeds, selection biases the best point.",
                columns(spec),
                rows);
    }

    private static Table table(SearchSpec spec, Found found) {
        Comparator<Trial> order = Comparator.comparingDouble(trial -> -spec.worth(trial.metrics(), 0));
        List<Trial> best = new ArrayList<>(List.of(found.best()));
        found.trials().stream()
                .filter(trial -> !trial.equals(found.best()))
                .sorted(order)
                .limit(MOST_ROWS - 1)
                .forEach(best::add);
        return new Table(
                "search",
                "Best points, on the search's own seeds",
                "The first row is what this report shows; of " + found.trials().size()
                        + " points, the best others follow. Metrics are means.",
                columns(spec),
                best.stream().map(SearchReport::row).toList());
    }

    private static List<String> columns(SearchSpec spec) {
        List<String> columns = new ArrayList<>(List.of("changes"));
        spec.objectives().forEach(objective -> columns.add(objective.metric()));
        return columns;
    }

    private static List<String> row(SearchSpec spec, Trial trial, RunResult result) {
        List<String> row = new ArrayList<>(List.of(changes(trial)));
        spec.objectives().forEach(objective -> row.add(cell(result, objective)));
        return row;
    }

    private static List<String> row(Trial trial) {
        List<String> row = new ArrayList<>(List.of(changes(trial)));
        trial.metrics().forEach(metric -> row.add(NumberText.significant(metric, 4)));
        return row;
    }

    private static String changes(Trial trial) {
        return trial.changes().isEmpty()
                ? "none"
                : trial.changes().entrySet().stream()
                        .map(change -> change.getKey() + "=" + change.getValue())
                        .collect(Collectors.joining(", "));
    }

    private static Chart chart(SearchSpec spec, Found found) {
        Objective objective = spec.objectives().get(0);
        int count = found.trials().size();
        double[] numbers = IntStream.rangeClosed(1, count).asDoubleStream().toArray();
        double[] values = found.trials().stream()
                .mapToDouble(trial -> trial.metrics().get(0))
                .toArray();
        double[] best = values.clone();
        Trial leader = found.trials().get(0);
        for (int i = 1; i < count; i++) {
            Trial trial = found.trials().get(i);
            leader = spec.worth(trial.metrics(), 0) > spec.worth(leader.metrics(), 0) ? trial : leader;
            best[i] = leader.metrics().get(0);
        }
        return new Chart.Lines(
                PROGRESS,
                "Progress of the search",
                "Each point that was tried, in order, and the best so far.",
                Chart.Axis.linear("Points tried", ""),
                Chart.Axis.linear(objective.metric(), ""),
                List.of(
                        Chart.Series.line("best so far", numbers, best),
                        Chart.Series.reference("tried", numbers, values)),
                false);
    }
}
