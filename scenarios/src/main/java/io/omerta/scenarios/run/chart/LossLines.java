package io.omerta.scenarios.run.chart;

import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The lines of a report that say who lost what, and where: in which run of a summary, variant and replication. */
public final class LossLines {
    private static final String IN = "In ";
    private static final int RUNS_MAX = 20;

    /**
     * A run of a sweep or suite.
     *
     * @param lines those of its losses that concern the summary
     */
    public record Run(String name, Outcome outcome, List<String> lines) {
        public static Run of(String name, RunResult result) {
            return new Run(name, result.outcome(), result.highlights().losses());
        }

        /** With the losses of some variants only; "" stands for a run without variants. */
        public static Run of(String name, RunResult result, List<String> variants) {
            return new Run(
                    name,
                    result.outcome(),
                    result.highlights().losses().stream()
                            .filter(line -> variants.stream().anyMatch(variant -> isIn(variant, line)))
                            .toList());
        }
    }

    private LossLines() {}

    /** Names differ between replications, so of each variant the first with a loss speaks for the others. */
    static List<String> of(Map<String, List<ReplicationFindings>> findings) {
        List<String> losses = new ArrayList<>();
        findings.forEach((variant, all) -> {
            List<ReplicationFindings> losing = all.stream()
                    .filter(each -> !each.highlights().losses().isEmpty())
                    .toList();
            if (losing.isEmpty()) {
                return;
            }
            StringJoiner where = new StringJoiner(", ", IN, ": ").setEmptyValue("");
            if (!variant.isEmpty()) {
                where.add(variant);
            }
            if (all.size() > 1) {
                where.add("replication " + losing.get(0).trace().index() + " (" + losing.size() + " of " + all.size()
                        + " have a loss)");
            }
            losing.get(0).highlights().losses().forEach(loss -> losses.add(where + loss + "."));
        });
        return losses;
    }

    private static boolean isIn(String variant, String line) {
        return variant.isEmpty() || line.startsWith(IN + variant + ", ") || line.startsWith(IN + variant + ": ");
    }

    /** The first line of each run, beginning with the runs that violated something. Their own pages have the others. */
    public static List<String> ofRuns(Stream<Run> runs) {
        List<Run> losing = runs.filter(run -> !run.lines().isEmpty())
                .sorted(Comparator.comparing(run -> run.outcome() != Outcome.VIOLATED))
                .toList();
        List<String> lines = new ArrayList<>();
        for (Run run : losing.subList(0, Math.min(losing.size(), RUNS_MAX))) {
            String first = run.lines().get(0);
            lines.add(IN + run.name() + (first.startsWith(IN) ? ", " + first.substring(IN.length()) : ": " + first));
        }
        if (losing.size() > RUNS_MAX) {
            lines.add("Other runs with a loss: " + NumberText.count(losing.size() - (long) RUNS_MAX) + ".");
        }
        return lines;
    }
}
