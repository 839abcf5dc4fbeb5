package io.omerta.scenarios.search;

import io.omerta.reports.text.NumberText;
import io.omerta.reports.text.Sentence;
import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.Search.Trial;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Adds to the report of the run that a search has found how it was found. */
public final class SearchReport {
    private static final int MOST_ROWS = 10;
    private static final String PROGRESS = "search-progress";

    private SearchReport() {}

    /**
     * The report with what was tried and what came of it.
     *
     * @param shown the run with the changes that the search ended with
     */
    public static RunResult of(RunResult shown, SearchSpec spec, Found found) {
        List<Table> tables = new ArrayList<>(List.of(table(spec, found)));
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
                shown.verdicts(),
                shown.metrics(),
                tables,
                charts,
                shown.notes(),
                new Highlights(
                        answer(spec, found),
                        List.of(PROGRESS),
                        shown.highlights().stretches()));
    }

    /** What the first objective came to, and by which changes. */
    private static String answer(SearchSpec spec, Found found) {
        String metric = spec.objectives().get(0).metric();
        return Sentence.of(List.of(
                metric + " " + NumberText.significant(found.best().metrics().get(0), 4)
                        + " instead of "
                        + NumberText.significant(found.trials().get(0).metrics().get(0), 4) + ", with "
                        + changes(found.best())));
    }

    private static Table table(SearchSpec spec, Found found) {
        Objective first = spec.objectives().get(0);
        // What was not observed comes last, whichever way is better.
        Comparator<Trial> order = Comparator.comparingDouble(
                trial -> (first.maximal() ? -1 : 1) * trial.metrics().get(0));
        List<Trial> best = new ArrayList<>(List.of(found.best()));
        found.trials().stream()
                .filter(trial -> !trial.equals(found.best()))
                .sorted(order)
                .limit(MOST_ROWS - 1)
                .forEach(best::add);
        List<String> columns = new ArrayList<>(List.of("changes"));
        spec.objectives().forEach(objective -> columns.add(objective.metric()));
        return new Table(
                "search",
                "What the search found",
                "The first row is what this report shows; of " + found.trials().size()
                        + " points, the best others follow. Metrics are means.",
                columns,
                best.stream().map(SearchReport::row).toList());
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
        for (int i = 1; i < count; i++) {
            boolean better =
                    Double.isNaN(best[i - 1]) || (objective.maximal() ? best[i] > best[i - 1] : best[i] < best[i - 1]);
            best[i] = better ? best[i] : best[i - 1];
        }
        return new Chart.Lines(
                PROGRESS,
                "Progress of the search",
                "Each point that was tried, in order, and the best until then.",
                Chart.Axis.linear("Points tried", ""),
                Chart.Axis.linear(objective.metric(), ""),
                List.of(
                        Chart.Series.line("best so far", numbers, best),
                        Chart.Series.reference("tried", numbers, values)),
                false);
    }
}
