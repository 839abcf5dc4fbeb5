package io.omerta.cli.check;

import io.omerta.protocol.explore.Report;
import io.omerta.protocol.explore.trace.Counterexample;
import io.omerta.scenarios.data.TriesCsv;
import io.omerta.sim.record.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What {@code omerta check} tried as a table: the exploration, then each random run, with the options that both had. */
final class CheckTries {
    /** Options that say nothing of what is explored. */
    private static final Set<String> OTHERS =
            Set.of("--root", "--replay", "--seed", "--out", "--json", "--help", "--version");

    private final long seed;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<Try> tries = new ArrayList<>();

    private record Try(String kind, Outcome outcome, String violated, String states, long moves, int depth) {}

    CheckTries(CommandSpec spec, String file, long seed) {
        this.seed = seed;
        settings.put("file", file);
        for (OptionSpec option : spec.options()) {
            if (!OTHERS.contains(option.longestName())) {
                settings.put(option.longestName().replaceFirst("^--", ""), text(option.getValue()));
            }
        }
    }

    private static String text(Object value) {
        if (Integer.valueOf(Integer.MAX_VALUE).equals(value)) {
            return ""; // no bound
        }
        if (value instanceof Map<?, ?> map) {
            return text(map.entrySet());
        }
        return value instanceof Collection<?> all
                ? all.stream().map(String::valueOf).collect(Collectors.joining(" "))
                : String.valueOf(value);
    }

    void exploration(Report report) {
        tries.add(new Try(
                "exploration",
                Outcome.valueOf(report.verdict().name()),
                violated(report),
                Integer.toString(report.states()),
                report.transitions(),
                report.depth()));
    }

    /** @param movesBefore for each random run, the moves of all that came before it */
    void walks(Report report, List<Long> movesBefore) {
        for (int i = 0; i < movesBefore.size(); i++) {
            boolean last = i == movesBefore.size() - 1;
            long moves = (last ? report.transitions() : movesBefore.get(i + 1)) - movesBefore.get(i);
            String violated = last ? violated(report) : "";
            tries.add(new Try(
                    "walk", violated.isEmpty() ? Outcome.HELD : Outcome.VIOLATED, violated, "", moves, (int) moves));
        }
    }

    private static String violated(Report report) {
        Counterexample counterexample = report.counterexample();
        return counterexample == null ? "" : counterexample.violation().property();
    }

    void write(Path directory) {
        List<String> columns = new ArrayList<>(List.of("kind", "states_found", "moves_made", "longest_run"));
        columns.addAll(settings.keySet());
        try (TriesCsv table = new TriesCsv(directory.resolve(TriesCsv.NAME), columns)) {
            for (Try each : tries) {
                List<String> row = new ArrayList<>(List.of(
                        each.kind(), each.states(), Long.toString(each.moves()), Integer.toString(each.depth())));
                row.addAll(settings.values());
                table.add(
                        each.kind().equals("walk") ? Long.toString(seed) : "",
                        each.outcome(),
                        each.violated().isEmpty() ? List.of() : List.of(each.violated()),
                        row);
            }
        }
    }
}
