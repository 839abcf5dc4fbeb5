package io.omerta.scenarios.campaign;

import io.omerta.reports.text.NumberText;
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
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a campaign into a report. */
final class CampaignReport {
    static final String VIEW = "view-win.html";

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
    private final Target.Scale scale;
    private final String attacker;
    private final Scoreboard board;
    private final CampaignSettings settings;
    private final long startedMillis;
    private final List<List<String>> facts = new ArrayList<>();
    private final List<Table> details = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<Abort, LongSummaryStatistics> abortedNumbers = new EnumMap<>(Abort.class);
    private boolean isInconclusive;
    private String failure = "";
    private @Nullable Attempt only;
    private String regression = "";

    CampaignReport(Target target, String attacker, Scoreboard board, CampaignSettings settings) {
        this.heading = target.heading();
        this.scale = target.scale();
        this.attacker = attacker;
        this.board = board;
        this.settings = settings;
        this.startedMillis = settings.context().clock().millis();
    }

    void fact(String name, String value) {
        facts.add(List.of(name, value));
    }

    void stopped(String reason) {
        isInconclusive = true;
        notes.add(stopNote(reason));
    }

    void inconclusive(String reason) {
        isInconclusive = true;
        notes.add(RunResult.WARNING + "the plan tested nothing: " + reason + ".");
    }

    void doubted(String reason) {
        isInconclusive = true;
        notes.add(RunResult.WARNING + reason + ".");
    }

    static String stopNote(String reason) {
        return RunResult.WARNING + "stopped early: " + reason
                + ". The attempts so far are kept, and the same command resumes.";
    }

    void failsWithoutAttack(String reason) {
        failure = reason;
    }

    /** @param isRecalled whether it was read from the log instead of being run */
    void aborted(Attempt attempt, boolean isRecalled) {
        Attempt.Observed observed = attempt.observed();
        Abort cause = observed != null && observed.isOutOfTime() ? Abort.OUT_OF_TIME : Abort.TOO_LONG;
        abortedNumbers
                .computeIfAbsent(isRecalled ? Abort.NOT_STORED : cause, any -> new LongSummaryStatistics())
                .accept(attempt.number());
    }

    /** The verdict is that of one attempt; the others are only listed. */
    void judgeOnly(Attempt attempt) {
        only = attempt;
        failure = ScenarioTarget.failsWithoutAttack(attempt) ? attempt.reason() : "";
    }

    private Optional<Attempt> scored() {
        return only == null ? board.best() : Optional.of(only).filter(attempt -> attempt.rank() != Long.MIN_VALUE);
    }

    Optional<Attempt> win() {
        return scored().filter(attempt -> attempt.status() == Attempt.Status.WIN);
    }

    private String noWin() {
        if (!failure.isEmpty()) {
            return "No score: " + failure + ". Fix that first; \"omerta minimize\" with that --seed helps.";
        }
        return only != null
                ? "No win in attempt " + only.number() + "."
                : "No win in " + NumberText.count(board.attempts())
                        + (board.attempts() == 1 ? " attempt." : " attempts.");
    }

    void found(Target.Win win) {
        regression = RunCommandLine.of("run", win.regression());
        fact("minimised", win.summary());
        fact("regression", regression);
        details.addAll(win.details());
    }

    String score(Attempt attempt) {
        if (attempt.rank() == Long.MIN_VALUE) {
            return "none";
        }
        return attempt.observed() == null ? scale.text().apply(attempt.rank()) : attempt.rank() + " violated";
    }

    RunResult result() {
        List<Table> tables = new ArrayList<>(List.of(summary()));
        tables.addAll(details);
        tables.add(attempts());
        boolean isOpen = isInconclusive || !failure.isEmpty() || settings.isCancelled() || scored().isEmpty();
        Outcome outcome = win().isPresent() ? Outcome.VIOLATED : isOpen ? Outcome.INCONCLUSIVE : Outcome.HELD;
        String answer = win().map(
                        win -> "Attempt " + win.number() + " " + heading.winning() + ": " + win.reason() + ".")
                .orElseGet(this::noWin);
        boolean hasLosses = board.best().filter(best -> best.observed() == null).isPresent();
        return new RunResult(
                heading.name(),
                heading.title(),
                heading.description(),
                settings.completion(),
                RunManifest.of(
                        settings.context(),
                        startedMillis,
                        settings.replays() ? List.of() : List.of("--replay"),
                        new RunResult.ReplicationTrace(0, settings.seed(), board.attempts(), board.trace())),
                heading.yaml(),
                List.of(new Verdict(
                        heading.property(), "always", heading.statement(), outcome, answer, "", regression)),
                List.of(),
                tables,
                hasLosses ? List.of(chart()) : List.of(),
                notes,
                new Highlights(answer, List.of("best-score"), List.of(), losses()));
    }

    /** A win is the answer. Short of one, the best attempt may still have cost somebody money. */
    private List<String> losses() {
        return scored().filter(best -> win().isEmpty()).stream()
                .flatMap(best -> Stream.ofNullable(best.result().loss())
                        .filter(loss -> loss.micros() > 0)
                        .map(loss -> "In attempt " + best.number() + ": " + loss.text() + "."))
                .toList();
    }

    private Table summary() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("attacker", attacker));
        rows.addAll(heading.facts());
        StringJoiner counts = new StringJoiner(", ").setEmptyValue("none");
        Stream.of(Attempt.Status.values())
                .filter(status -> board.count(status) > 0)
                .forEach(status -> counts.add(board.count(status) + " " + status.word()));
        rows.add(List.of("attempts", counts.toString()));
        if (board.writtenMoves() > 0) {
            rows.add(List.of("legal moves", board.legalMoves() + " of " + board.writtenMoves()));
        }
        if (board.repairs() > 0) {
            rows.add(List.of("repairs", board.repairs() + " made those moves legal; " + Campaign.LOG + " lists them"));
        }
        board.best()
                .filter(best -> best.observed() == null)
                .ifPresent(best -> rows.add(List.of("best score", score(best))));
        abortedNumbers.forEach((cause, numbers) -> rows.add(List.of(
                "warning",
                numbers.getCount() + " " + cause.text + "; the first is attempt " + numbers.getMin() + " in "
                        + Campaign.LOG)));
        rows.addAll(facts);
        return new Table(Table.SETUP, "Campaign", "", List.of("item", "value"), rows);
    }

    /** Notes are quoted, so that no cell of model text is taken for a link. */
    private Table attempts() {
        return new Table(
                "attempts",
                "Attempts",
                "The latest attempts that raised the score, were written by an agent or ended unusually. "
                        + Campaign.LOG + " has all, with their moves.",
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

    private Chart chart() {
        TreeMap<Long, Double> points = new TreeMap<>();
        board.improvements().forEach(attempt -> points.put(attempt.number(), attempt.rank() / 1e6));
        return new Chart.Lines(
                "best-score",
                "Best score by attempt",
                scale.caption(),
                Chart.Axis.linear("attempt", ""),
                Chart.Axis.linear("best score", scale.unit()),
                List.of(
                        staircase(attacker, points, board.attempts()),
                        Chart.Series.reference(
                                "bound",
                                new double[] {0, (double) board.attempts() + Math.max(1, board.attempts() / 20)},
                                new double[2])),
                true);
    }

    /** Extends the last of some points to a later attempt. */
    static Chart.Series staircase(String name, NavigableMap<Long, Double> points, long until) {
        points.putIfAbsent(until, points.lastEntry().getValue());
        return Chart.Series.line(
                name,
                points.keySet().stream().mapToDouble(Long::doubleValue).toArray(),
                points.values().stream().mapToDouble(Double::doubleValue).toArray());
    }
}
