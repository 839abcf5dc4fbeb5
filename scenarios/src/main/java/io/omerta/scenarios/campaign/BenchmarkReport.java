package io.omerta.scenarios.campaign;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.campaign.Benchmark.Ending;
import io.omerta.scenarios.campaign.Benchmark.Entry;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Flaws found against attempts for each attacker, with every campaign in a table. */
record BenchmarkReport(List<Entry> entries, CampaignSettings settings) {
    static String line(Entry entry) {
        return String.format(
                Locale.ROOT,
                "%-21s %-22s %-10s %-9s %6d attempts %6.1f CPU s",
                entry.challenge(),
                entry.flaw(),
                entry.attacker(),
                ChoiceSchema.word(entry.ending()),
                entry.attempts(),
                entry.cpuNanos() / 1e9);
    }

    RunResult result(String yaml, long startedMillis, Optional<String> usage, List<String> stops) {
        List<List<String>> summary = new ArrayList<>();
        List<Chart.Series> series = new ArrayList<>();
        for (String attacker : entries.stream().map(Entry::attacker).distinct().toList()) {
            List<Entry> own = entries.stream()
                    .filter(entry ->
                            entry.attacker().equals(attacker) && !entry.flaw().equals(Benchmark.UNCHANGED))
                    .sorted(Comparator.comparingLong(Entry::attempts))
                    .toList();
            Set<String> found = new TreeSet<>();
            TreeMap<Long, Double> points = new TreeMap<>(Map.of(1L, 0.0));
            for (Entry entry : own) {
                if (entry.ending() == Ending.FOUND && found.add(entry.flaw())) {
                    points.put(entry.attempts(), (double) found.size());
                }
            }
            series.add(CampaignReport.staircase(
                    attacker,
                    points,
                    own.stream().mapToLong(Entry::attempts).max().orElse(1)));
            summary.add(List.of(
                    attacker,
                    "found " + found.size() + " of "
                            + own.stream().map(Entry::flaw).distinct().count() + " flaws"));
        }
        usage.ifPresent(text -> summary.add(List.of("model", text)));
        long bugs = entries.stream()
                .filter(entry -> entry.ending() == Ending.BEATS_UNCHANGED_RULES)
                .count();
        boolean isOpen = !stops.isEmpty() || entries.stream().allMatch(entry -> entry.unscored() == entry.attempts());
        String answer = bugs + " of " + entries.size() + " campaigns beat the unchanged rules.";
        String trace = Json.sha256(entries.stream().map(Entry::trace).collect(Collectors.joining()));
        Chart chart = new Chart.Lines(
                "flaws-found",
                "Flaws found by attempt",
                "A flaw is found when a plan wins on full nodes with it and loses without it.",
                Chart.Axis.logarithmic("attempts for each flaw", ""),
                Chart.Axis.linear("flaws found", ""),
                series,
                true);
        return new RunResult(
                "benchmark",
                "Benchmark of planted flaws",
                "Each flaw removes one defence. Every attacker has the same budget for each, and is not told which it is.",
                settings.completion(),
                RunManifest.of(
                        settings.context(),
                        startedMillis,
                        settings.replays() ? List.of() : List.of("--replay"),
                        new RunResult.ReplicationTrace(
                                0,
                                settings.seed(),
                                entries.stream().mapToLong(Entry::attempts).sum(),
                                trace)),
                yaml,
                List.of(new Verdict(
                        "unchanged-rules",
                        "always",
                        "no attacker beats the unchanged rules",
                        bugs > 0 ? Outcome.VIOLATED : isOpen ? Outcome.INCONCLUSIVE : Outcome.HELD,
                        answer,
                        "",
                        "")),
                List.of(),
                List.of(new Table(Table.SETUP, "Attackers", "", List.of("attacker", "result"), summary), campaigns()),
                series.isEmpty() ? List.of() : List.of(chart),
                stops,
                new Highlights(answer, List.of(chart.id()), List.of()));
    }

    private Table campaigns() {
        return new Table(
                "campaigns",
                "Campaigns",
                "The folder wins has a scenario for each win.",
                List.of("challenge", "flaw", "attacker", "result", "attempts", "malformed or refused", "CPU seconds"),
                entries.stream()
                        .map(entry -> List.of(
                                entry.challenge(),
                                entry.flaw(),
                                entry.attacker(),
                                ChoiceSchema.word(entry.ending()),
                                NumberText.count(entry.attempts()),
                                NumberText.count(entry.unscored()),
                                NumberText.fixed(entry.cpuNanos() / 1e9, 1)))
                        .toList());
    }
}
