package io.omerta.scenarios.campaign;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.hunt.PlanTrials;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a campaign into a report. */
final class CampaignReport {
    private static final int WORLDS_MAX = 200;

    /** Why the run of a plan had no result. */
    private enum Abort {
        TOO_LONG("did not finish, as in a message storm or livelock"),
        OUT_OF_TIME("went beyond the 146 years that the simulator can count"),

        /** The log has one verdict for both causes. */
        NOT_STORED("did not finish before the campaign was resumed, and --replay tells why");

        private final String text;

        Abort(String text) {
            this.text = text;
        }
    }

    private final Target.Heading heading;
    private final String attacker;
    private final CampaignSettings settings;
    private final long startedMillis;
    private final Scoreboard all = new Scoreboard();
    private final List<List<String>> facts = new ArrayList<>();
    private final List<List<String>> worlds = new ArrayList<>();
    private final List<List<String>> findings = new ArrayList<>();
    private final List<Table> details = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<Abort, LongSummaryStatistics> aborted = new EnumMap<>(Abort.class);
    private final SortedMap<String, Long> occurred = new TreeMap<>();

    /** The first with a finding, or else the last. */
    private @Nullable Round shown;

    private Target.Scale scale = Target.Scale.CREDITS;
    private int won;
    private int inconclusive;
    private long spentNanos;
    private boolean isStopped;
    private boolean isStored;
    private String regression = "";
    private String startsAgain = "";

    /** The common kinds of fault that no world's search by rules has tried; null without such a search. */
    private @Nullable List<String> untried;

    CampaignReport(Target.Heading heading, String attacker, CampaignSettings settings) {
        this.heading = heading;
        this.attacker = attacker;
        this.settings = settings;
        this.startedMillis = settings.context().clock().millis();
    }

    void fact(String name, String value) {
        facts.add(List.of(name, value));
    }

    void warn(String sentence) {
        notes.add(RunResult.WARNING + sentence + ".");
    }

    void searched(List<String> untriedThere) {
        untried = untried == null
                ? untriedThere
                : untried.stream().filter(untriedThere::contains).toList();
    }

    void stopped(String reason) {
        isStopped = true;
        warn("stopped early: " + reason + ". The attempts so far are kept, and " + sequel());
    }

    String sequel() {
        return "the same command " + (startsAgain.isEmpty() ? "resumes" : "starts again, because " + startsAgain);
    }

    /** Says why a search cannot be resumed. */
    void startsAgain(String reason) {
        startsAgain = reason;
    }

    boolean isStopped() {
        return isStopped;
    }

    void occurred(String what, long count) {
        occurred.merge(what, count, Long::sum);
    }

    /** @param isRecalled whether it was read from the log instead of being run */
    void count(Attempt attempt, boolean isRecalled, Target.Scale ofTarget) {
        scale = ofTarget;
        all.add(attempt);
        Attempt.Observed observed = attempt.observed();
        if (observed != null && observed.verdict().equals(PlanTrials.ABORTED)) {
            Abort cause = isRecalled ? Abort.NOT_STORED : observed.isOutOfTime() ? Abort.OUT_OF_TIME : Abort.TOO_LONG;
            aborted.computeIfAbsent(cause, any -> new LongSummaryStatistics()).accept(all.attempts());
        }
    }

    void add(Round round, boolean hasFinding) {
        boolean isOfSeries = !round.world.name().isEmpty();
        spentNanos += round.spentNanos();
        isStored |= round.hasLog();
        if (isOfSeries && !round.hasBegun()) {
            return;
        }
        shown = won == 0 ? round : shown;
        inconclusive += round.isInconclusive() ? 1 : 0;
        if (isOfSeries) {
            Scoreboard board = round.board;
            worlds.add(
                    hasFinding ? won : worlds.size(),
                    List.of(
                            round.world.title(),
                            NumberText.count(board.attempts()),
                            NumberText.count(
                                    board.count(Attempt.Status.MALFORMED) + board.count(Attempt.Status.REFUSED)),
                            NumberText.fixed(round.spentNanos() / 1e9, 1),
                            round.answer()));
        }
        won += hasFinding ? 1 : 0;
    }

    void found(Finding finding, Path folder) {
        String command = RunCommandLine.of("run", Path.of(finding.regression()));
        if (findings.isEmpty()) {
            regression = command;
            details.addAll(finding.details());
        }
        fact("minimised", finding.summary());
        fact("regression", command);
        facts.addAll(finding.run().places());
        FoundRun run = finding.run();
        // A cell is a link if it has this form.
        String page = run.folder().isEmpty()
                ? ""
                : "../" + folder.getFileName() + "/" + folder.relativize(Path.of(run.folder(), "index.html"));
        findings.add(
                List.of(command, page, String.valueOf(Path.of(run.playback()).getFileName())));
    }

    /** Of all worlds so far. */
    long spentNanos() {
        return spentNanos;
    }

    /** Empty unless attempts have a loss. */
    Optional<String> bestScore(Scoreboard board) {
        return board.best().filter(best -> best.observed() == null).map(this::score);
    }

    private String score(Attempt attempt) {
        if (attempt.rank() == Long.MIN_VALUE) {
            return "none";
        }
        return attempt.observed() == null ? scale.text().apply(attempt.rank()) : attempt.rank() + " violated";
    }

    /** "3 of 40 worlds". */
    String wonWorlds(String noun) {
        return won + " of " + counted(worlds.size(), noun);
    }

    String answer() {
        if (shown != null && (worlds.isEmpty() || won > 0)) {
            return (worlds.isEmpty() ? "" : "In " + shown.world.title() + ": ") + shown.answer();
        }
        return "No win in " + counted(worlds.size(), "world")
                + (inconclusive > 0 ? ", " + inconclusive + " of them inconclusive." : ".");
    }

    RunResult result(String answer, List<Chart> charts) {
        List<Table> tables = new ArrayList<>(List.of(summary()));
        if (!findings.isEmpty()) {
            tables.add(new Table(
                    "findings",
                    "Findings",
                    "Each minimised scenario, the report of its run, and its playback.",
                    List.of("scenario", "report", "view"),
                    findings));
        }
        tables.addAll(details);
        if (!worlds.isEmpty()) {
            tables.add(new Table(
                    "worlds",
                    "Worlds",
                    "Up to " + WORLDS_MAX + " worlds, those with a finding first.",
                    List.of("world", "attempts", "malformed or refused", "CPU seconds", "result"),
                    worlds.subList(0, Math.min(WORLDS_MAX, worlds.size()))));
        }
        if (shown != null && (worlds.isEmpty() || won > 0)) {
            tables.add(attempts(shown.board));
        }
        boolean isOpen = isStopped || settings.isCancelled() || inconclusive > 0 || shown == null;
        if (won == 0 && !isOpen && untried != null && !untried.isEmpty()) {
            warn("inconclusive, because no attempt with a result had " + String.join(", ", untried)
                    + "; raise --attempts or --budget");
            isOpen = true;
        }
        Outcome outcome = won > 0 ? Outcome.VIOLATED : isOpen ? Outcome.INCONCLUSIVE : Outcome.HELD;
        return new RunResult(
                heading.name(),
                heading.title(),
                heading.description(),
                settings.isCancelled() ? RunResult.Completion.INTERRUPTED : RunResult.Completion.COMPLETE,
                RunManifest.of(
                        settings.context(),
                        startedMillis,
                        isStored && !settings.replays() ? List.of("--replay") : List.of(),
                        new RunResult.ReplicationTrace(0, settings.seed(), all.attempts(), all.trace())),
                heading.yaml(),
                List.of(new Verdict(
                        heading.property(), "always", heading.statement(), outcome, answer, "", regression)),
                List.of(),
                tables,
                charts,
                notes,
                new Highlights(answer, charts.stream().map(Chart::id).toList(), List.of(), losses()));
    }

    /** A win is the answer. Short of one, the best attempt may still have cost somebody money. */
    private List<String> losses() {
        return Optional.ofNullable(shown).filter(round -> worlds.isEmpty() && won == 0).flatMap(Round::scored).stream()
                .flatMap(best -> Stream.ofNullable(best.result().loss())
                        .filter(loss -> loss.micros() > 0)
                        .map(loss -> "In attempt " + best.number() + ": " + loss.text() + "."))
                .toList();
    }

    private Table summary() {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("attacker", attacker)));
        rows.addAll(heading.facts());
        StringJoiner counts = new StringJoiner(", ").setEmptyValue("none");
        Stream.of(Attempt.Status.values())
                .filter(status -> all.count(status) > 0)
                .forEach(status -> counts.add(all.count(status) + " " + status.word()));
        rows.add(List.of(
                "attempts",
                counts + (worlds.isEmpty() ? "" : ", in " + NumberText.fixed(spentNanos / 1e9, 0) + " CPU seconds")));
        if (all.writtenMoves() > 0) {
            rows.add(List.of("legal moves", all.legalMoves() + " of " + all.writtenMoves()));
        }
        if (all.repairs() > 0) {
            rows.add(List.of("repairs", all.repairs() + " made those moves legal; " + Campaign.LOG + " lists them"));
        }
        bestScore(all).ifPresent(score -> rows.add(List.of("best score", score)));
        occurred.forEach((what, count) -> rows.add(List.of("occurred", what + ": " + NumberText.count(count))));
        aborted.forEach((cause, numbers) -> rows.add(List.of(
                "warning",
                numbers.getCount() + " " + cause.text + "; the first is attempt " + numbers.getMin()
                        + (worlds.isEmpty() ? " in " + Campaign.LOG : " of all"))));
        rows.addAll(facts);
        return new Table(Table.SETUP, "Campaign", "", List.of("item", "value"), rows);
    }

    /** Notes are quoted, so that no cell of model text is taken for a link. */
    private Table attempts(Scoreboard board) {
        return new Table(
                "attempts",
                "Attempts",
                "The latest attempts that raised the score, were written by an agent or ended unusually.",
                List.of("attempt", "status", "score", "reason", "attacker's notes"),
                board.listed().stream()
                        .map(attempt -> List.of(
                                Long.toString(attempt.number()),
                                attempt.status().word(),
                                score(attempt),
                                attempt.reason(),
                                attempt.proposal().notes().isEmpty()
                                        ? ""
                                        : "\"" + attempt.proposal().notes() + "\""))
                        .toList());
    }

    /** None for a series, or if attempts have no loss. */
    List<Chart> scoreChart() {
        if (!worlds.isEmpty() || bestScore(all).isEmpty()) {
            return List.of();
        }
        TreeMap<Long, Double> points = new TreeMap<>();
        all.improvements().forEach(attempt -> points.put(attempt.number(), attempt.rank() / 1e6));
        double[] span = {0, (double) all.attempts() + Math.max(1, all.attempts() / 20)};
        return List.of(new Chart.Lines(
                "best-score",
                "Best score by attempt",
                scale.caption(),
                Chart.Axis.linear("attempt", ""),
                Chart.Axis.linear("best score", scale.unit()),
                List.of(
                        staircase(attacker, points, all.attempts()),
                        Chart.Series.reference("bound", span, new double[2])),
                true));
    }

    /** Extends the last of some points to a later attempt. */
    static Chart.Series staircase(String name, NavigableMap<Long, Double> points, long until) {
        points.putIfAbsent(until, points.lastEntry().getValue());
        return Chart.Series.line(
                name,
                points.keySet().stream().mapToDouble(Long::doubleValue).toArray(),
                points.values().stream().mapToDouble(Double::doubleValue).toArray());
    }

    static String counted(long count, String noun) {
        return NumberText.count(count) + " " + noun + (count == 1 ? "" : "s");
    }
}
