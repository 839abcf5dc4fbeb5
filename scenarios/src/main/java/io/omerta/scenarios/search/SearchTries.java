package io.omerta.scenarios.search;

import io.omerta.reports.data.CsvWriter;
import io.omerta.scenarios.data.SettingColumns;
import io.omerta.scenarios.data.TriesCsv;
import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The runs of a search as a table: the settings of each, and what its objectives came to. */
public final class SearchTries {
    private static final String CHOSEN = "chosen";

    private final SearchSpec spec;
    private final List<Try> tries = new ArrayList<>();

    private record Try(
            Map<String, String> changes, long seed, Outcome outcome, List<String> violated, List<Double> metrics) {}

    public SearchTries(SearchSpec spec) {
        this.spec = spec;
    }

    /**
     * Adds a run.
     *
     * @param changes values by key; a setting at its first value is not among them
     * @param result null if it came to none
     * @param metrics one for each objective
     */
    public void add(Map<String, String> changes, long seed, @Nullable RunResult result, List<Double> metrics) {
        List<String> violated = result == null
                ? List.of()
                : result.verdicts().stream()
                        .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                        .map(Verdict::id)
                        .toList();
        tries.add(new Try(
                changes,
                seed,
                result == null ? Outcome.INCONCLUSIVE : result.outcome(),
                violated,
                List.copyOf(metrics)));
    }

    /** Writes the table into the folder of the run that shows what was found. */
    public void write(Path directory, Found found) {
        List<Map<String, String>> settings =
                SettingColumns.ofChanges(tries.stream().map(this::settings).toList());
        List<String> columns = new ArrayList<>(List.of(CHOSEN));
        spec.objectives().forEach(objective -> columns.add(objective.metric()));
        columns.addAll(settings.get(0).keySet());
        try (TriesCsv table = new TriesCsv(directory.resolve(TriesCsv.NAME), columns)) {
            for (int i = 0; i < tries.size(); i++) {
                Try each = tries.get(i);
                List<String> row = new ArrayList<>(List.of(
                        Boolean.toString(each.changes().equals(found.best().changes()))));
                each.metrics().forEach(metric -> row.add(CsvWriter.number(metric)));
                row.addAll(settings.get(i).values());
                table.add(Long.toString(each.seed()), each.outcome(), each.violated(), row);
            }
        }
    }

    private Map<String, String> settings(Try each) {
        Map<String, String> settings = spec.firsts();
        settings.putAll(each.changes());
        return settings;
    }
}
