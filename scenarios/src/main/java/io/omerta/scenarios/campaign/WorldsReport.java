package io.omerta.scenarios.campaign;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.campaign.WorldSeries.Entry;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a series of drawn worlds into a report. */
final class WorldsReport {
    /** The folder of scenarios for losses outside the guarantees. */
    static final String UNGUARANTEED = "not-guaranteed";

    private static final int LISTED_MAX = 200;

    private final String name;
    private final String yaml;
    private final CampaignSettings settings;
    private final long startedMillis;
    private final List<Entry> entries = new ArrayList<>();
    private final List<List<String>> facts = new ArrayList<>();
    private final List<Table> details = new ArrayList<>();
    private final List<String> stops = new ArrayList<>();
    private String regression = "";

    WorldsReport(String name, String yaml, CampaignSettings settings) {
        this.name = name;
        this.yaml = yaml;
        this.settings = settings;
        this.startedMillis = settings.context().clock().millis();
    }

    /** Such as "renewal, 6 nodes, 20 h". */
    static String describe(Challenge world) {
        return world.name() + ", " + world.world().nodes() + " nodes, "
                + Units.duration(world.means().horizonSeconds());
    }

    void add(Entry entry) {
        entries.add(entry);
    }

    void fact(String item, String value) {
        facts.add(List.of(item, value));
    }

    void stopped(String reason) {
        stops.add(RunResult.WARNING + "stopped early: " + reason
                + ". The finished worlds are kept, and the same command resumes.");
    }

    void minimised(Referee.Finding finding, Path file) {
        List<Move> moves = finding.plan().moves();
        regression = RunCommandLine.of("run", file);
        fact(
                "minimised",
                counted(moves.size(), "move") + "; the unchanged rules "
                        + (finding.beatsUnchangedRules() ? "lose to it" : "withstand it"));
        fact("regression", regression);
        details.add(new Table(
                "plan",
                "Minimised plan",
                "The moves of the regression scenario.",
                List.of("move", "outcome"),
                IntStream.range(0, moves.size())
                        .mapToObj(i -> List.of(
                                moves.get(i).toYaml(),
                                finding.result().moves().get(i).reason()))
                        .toList()));
    }

    RunResult result() {
        Optional<Entry> win = entries.stream().filter(Entry::isWin).findFirst();
        boolean isOpen = !stops.isEmpty() || sum(Entry::unscored) == sum(Entry::attempts);
        String answer =
                win.map(entry -> "A plan wins on full nodes in world " + entry.number() + ": " + finding(entry) + ".")
                                .orElse("No win in " + counted(entries.size(), "world") + ".")
                        + unguaranteed();
        String trace = Json.sha256(entries.stream().map(Entry::trace).collect(Collectors.joining()));
        List<Table> tables = new ArrayList<>(List.of(summary()));
        tables.addAll(details);
        tables.add(worlds());
        return new RunResult(
                name,
                "Attacks in drawn worlds",
                "Each world has the size and the hours of a drawn club. The attacker keeps the means of its challenge.",
                settings.completion(),
                RunManifest.of(
                        settings.context(),
                        startedMillis,
                        settings.replays() ? List.of() : List.of("--replay"),
                        new RunResult.ReplicationTrace(0, settings.seed(), sum(Entry::attempts), trace)),
                yaml,
                List.of(new Verdict(
                        "within-bound",
                        "always",
                        "no attempt costs an honest node more than the bound",
                        win.isPresent() ? Outcome.VIOLATED : isOpen ? Outcome.INCONCLUSIVE : Outcome.HELD,
                        answer,
                        "",
                        regression)),
                List.of(),
                tables,
                List.of(),
                stops,
                new Highlights(answer, List.of("worlds"), List.of()));
    }

    private String unguaranteed() {
        LongSummaryStatistics losses = entries.stream()
                .filter(entry -> !entry.isWin())
                .flatMap(entry -> Stream.ofNullable(entry.finding()))
                .mapToLong(attempt ->
                        Objects.requireNonNull(attempt.result().loss()).micros())
                .summaryStatistics();
        return losses.getCount() == 0
                ? ""
                : " In " + counted(losses.getCount(), "world") + ", up to " + Units.credits(losses.getMax())
                        + " were lost outside the guarantees; the folder " + UNGUARANTEED + " has the plans.";
    }

    private Table summary() {
        SortedMap<String, Long> occurred = new TreeMap<>();
        entries.forEach(entry -> entry.occurred().forEach((what, count) -> occurred.merge(what, count, Long::sum)));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "attempts",
                NumberText.count(sum(Entry::attempts)) + " in " + NumberText.fixed(sum(Entry::cpuNanos) / 1e9, 0)
                        + " CPU seconds"));
        occurred.forEach((what, count) -> rows.add(List.of("occurred", what + ": " + NumberText.count(count))));
        rows.addAll(facts);
        return new Table(Table.SETUP, "Campaign", "", List.of("item", "value"), rows);
    }

    private Table worlds() {
        return new Table(
                "worlds",
                "Worlds",
                "Up to " + LISTED_MAX + " worlds, those with a finding first.",
                List.of("world", "challenge", "attempts", "finding"),
                entries.stream()
                        .sorted(Comparator.comparing((Entry entry) -> !entry.isWin())
                                .thenComparing(entry -> entry.finding() == null))
                        .limit(LISTED_MAX)
                        .map(entry -> List.of(
                                Long.toString(entry.number()),
                                entry.world(),
                                NumberText.count(entry.attempts()),
                                finding(entry)))
                        .toList());
    }

    private static String finding(Entry entry) {
        return Optional.ofNullable(entry.finding()).map(Attempt::reason).orElse("none");
    }

    private long sum(ToLongFunction<Entry> figure) {
        return entries.stream().mapToLong(figure).sum();
    }

    private static String counted(long count, String noun) {
        return NumberText.count(count) + " " + noun + (count == 1 ? "" : "s");
    }
}
