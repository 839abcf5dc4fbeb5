package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.PlanTrials;
import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.kernel.SimulationFailure;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The attempts in one world. Each is stored as it ends. Stored ones are recalled, or run again and compared. */
public final class Round implements Closeable {
    private static final String RESUMED = "resumed_after";

    /** @param resumedAfter the attempts that a search by rules had made when it was last resumed */
    private record Stored(Attempt attempt, String program, long cpuNanos, JsonNode occurred, long resumedAfter) {
        static Stored of(JsonNode line, int version) {
            int prompt = line.path("prompt_version").asInt(1);
            if (prompt != version) {
                throw new InvalidInputException(
                        "this campaign uses prompt version " + prompt + ", and this run has version " + version
                                + "; its report stays as it is; to record again, repeat the command with another --out and without --replay");
            }
            return new Stored(
                    Attempt.fromJson(line),
                    line.path("program").asText(),
                    line.path("cpu_nanos").asLong(),
                    line.path("occurred"),
                    line.path(RESUMED).asLong());
        }
    }

    final Campaign.World world;
    final Scoreboard board = new Scoreboard();

    private final CampaignSettings settings;
    private final CampaignReport report;
    private final Resumption resumption;
    private final Path folder;
    private final int promptVersion;
    private @Nullable JsonLog log;
    private long stored;
    private long recalled;
    private long resumedAfter;
    private long spentNanos;
    private long markNanos;
    private long shareNanos = Long.MAX_VALUE;
    private long shareAttemptsMin;
    private @Nullable Attempt latest;

    /** The one attempt whose verdict counts; null for the best. */
    private @Nullable Attempt judged;

    private String failure = "";
    private boolean isDoubted;

    Round(Campaign.World world, Campaign campaign, int promptVersion, CampaignSettings settings) {
        this.world = world;
        this.folder = campaign.folder;
        this.resumption = campaign.resumption;
        this.promptVersion = promptVersion;
        this.settings = settings;
        this.report = campaign.report;
        this.markNanos = settings.cpuClock().getAsLong();
    }

    private JsonLog log() throws IOException {
        if (log == null) {
            log = new JsonLog(Campaign.log(folder, world.name()));
        }
        return log;
    }

    private @Nullable Stored next() throws IOException {
        return log().next(line -> Stored.of(line, promptVersion)).orElse(null);
    }

    boolean hasLog() {
        return log != null;
    }

    boolean replays() {
        return settings.replays();
    }

    /** Leaves the rest of its time to other worlds, once it has had both of these. */
    void share(long nanos, long attemptsMin) {
        shareNanos = nanos;
        shareAttemptsMin = attemptsMin;
    }

    /** False after a win, at a limit, and when a replay has compared all that is stored. */
    boolean wantsMore() throws IOException {
        return board.win().isEmpty()
                && board.attempts() < world.attempts()
                && spentNanos < world.cpuNanos()
                && (spentNanos < shareNanos || board.attempts() < shareAttemptsMin)
                && !settings.isCancelled()
                && (!replays() || stored == 0 || log().hasNext());
    }

    boolean holdsWithoutAttack(PlanTarget target) {
        progress(() -> "running without an attack");
        failure = target.failureWithoutAttack().orElse("");
        return failure.isEmpty();
    }

    /** The next attempt. Its plan is asked for even if it is stored, so that a search and a model's budget arrive where they were. */
    Attempt attempt(PlanTarget target, Supplier<Proposal> proposer) throws IOException {
        Stored earlier = next();
        return attempt(target, proposer.get(), earlier);
    }

    /** Takes all stored attempts with their own plans, and tells whether there were any. */
    boolean restoreAll(PlanTarget target) throws IOException {
        for (Stored earlier = next(); earlier != null; earlier = next()) {
            attempt(target, earlier.attempt().proposal(), earlier);
        }
        return stored > 0;
    }

    private Attempt attempt(PlanTarget target, Proposal proposal, @Nullable Stored earlier) throws IOException {
        long number = board.attempts() + 1;
        Attempt attempt;
        if (earlier != null && earlier.program().equals(settings.program()) && !replays()) {
            Attempt known = earlier.attempt();
            attempt = new Attempt(number, proposal, known.status(), known.result(), known.observed());
            recalled = number;
        } else {
            try {
                attempt = target.judge(number, proposal);
            } catch (SimulationFailure broken) {
                throw target.explained(broken, proposal, folder);
            }
        }
        keep(target, attempt, earlier);
        return attempt;
    }

    /**
     * Lets a search by rules make its own runs, and stores them. A replay takes other draws wherever the search was resumed.
     *
     * @param search returns the common kinds of fault that it has not tried; until there are none, it cannot be resumed
     */
    void search(PlanTarget target, BiFunction<Budget, Predicate<Attempt>, List<String>> search) throws IOException {
        if (!replays() && resumption.of(world.name()).runs() > 0) {
            restoreAll(target);
        } else if (!replays()) {
            log().clear();
        }
        List<String> untried = List.of();
        boolean goesOn = wantsMore();
        while (goesOn) {
            resumedAfter = board.attempts();
            long nanos = log().hasNext() ? Long.MAX_VALUE : world.cpuNanos() - spentNanos;
            List<String> left =
                    search.apply(settings.budget(Long.MAX_VALUE, nanos).after(resumedAfter), attempt -> {
                        try {
                            keep(target, attempt, next());
                            return wantsMore() && !isResumedHere();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
            untried = resumedAfter == 0 ? left : List.of();
            goesOn = board.attempts() > resumedAfter && wantsMore() && isResumedHere();
        }
        if (board.attempts() > 0) {
            report.searched(untried);
        }
        if (untried.isEmpty()) {
            offer(new Resumption.Done(board.attempts(), 0, 0, spentNanos, 0, List.of()));
        } else {
            report.startsAgain("its runs so far were too few");
        }
    }

    private boolean isResumedHere() throws IOException {
        return log().peek(line -> Stored.of(line, promptVersion))
                .filter(next -> next.resumedAfter() == board.attempts())
                .isPresent();
    }

    /** For a proposer that records its runs itself: counts those that it has {@linkplain #settle settled} before an interruption. */
    public Resumption.Done resume() {
        Resumption.Done done = resumption.of(world.name());
        report.startsAgain(done.runs() > 0 ? "" : "its runs so far were too few, inconclusive or ended in a finding");
        for (stored = 0; stored < done.runs(); stored++) {
            count(ScenarioTarget.held(stored + 1));
        }
        spentNanos += done.cpuNanos();
        return done;
    }

    /** Says that the runs which have held so far leave no doubt, so that they count if the campaign is interrupted and resumed. */
    public void settle(long aborted, long withoutVerdict, int covered, List<String> warnings) {
        offer(new Resumption.Done(
                board.count(Attempt.Status.HELD), aborted, withoutVerdict, spentNanos, covered, warnings));
    }

    /** What the same command does after an interruption, in words. */
    public String sequel() {
        return report.sequel();
    }

    private void offer(Resumption.Done done) {
        if (world.target().mayHaveChanged()) {
            report.startsAgain("the program may read files that workload.files does not list");
        } else if (!replays()) {
            report.startsAgain("");
            resumption.put(world.name(), done);
        }
    }

    private void keep(PlanTarget target, Attempt attempt, @Nullable Stored earlier) throws IOException {
        JsonNode occurred = earlier != null
                ? earlier.occurred()
                : Json.tree(world.name().isEmpty() ? Map.of() : attempt.result().occurred());
        if (earlier != null) {
            requireSame(target, attempt, earlier);
        }
        tick();
        if (earlier == null) {
            ObjectNode line = attempt.toJson()
                    .put("program", settings.program())
                    .put("prompt_version", promptVersion)
                    .put("cpu_nanos", spentNanos);
            if (resumedAfter > 0) {
                line.put(RESUMED, resumedAfter);
            }
            log().append(occurred.isEmpty() ? line : line.set("occurred", occurred));
        } else {
            stored++;
            spentNanos = earlier.cpuNanos();
        }
        occurred.properties()
                .forEach(count ->
                        report.occurred(count.getKey(), count.getValue().asLong()));
        count(attempt);
    }

    private void requireSame(PlanTarget target, Attempt attempt, Stored earlier) {
        boolean sameProgram = earlier.program().equals(settings.program());
        // The digest covers every simulated message, and another build may send others with the same outcome.
        List<String> ignored = sameProgram ? List.of() : List.of("digest");
        if (!Json.text(attempt.toJson().remove(ignored))
                .equals(Json.text(earlier.attempt().toJson().remove(ignored)))) {
            throw new Campaign.Diverged("attempt " + attempt.number() + " differs from the one in "
                    + Campaign.log(folder, world.name())
                    + (sameProgram ? "" : ", which build " + earlier.program() + " wrote")
                    + (target.mayHaveChanged() ? "; if the program has changed, list its files in workload.files" : "")
                    + "; move that file away to start again");
        }
    }

    /** Counts the CPU time so far. */
    void tick() {
        long now = settings.cpuClock().getAsLong();
        spentNanos += now - markNanos;
        markNanos = now;
    }

    /**
     * Counts a run that its proposer has made and recorded itself.
     *
     * @param trial null if it had no result
     * @param won the violations that count
     */
    public void add(@Nullable Trial trial, List<Trial.Violation> won) {
        tick();
        count(ScenarioTarget.attempt(
                board.attempts() + 1,
                Proposal.drawn(List.of()),
                new PlanTrials.Run(List.of(), trial, won, PlanTrials.ABORTED, false),
                ""));
    }

    private void count(Attempt attempt) {
        board.add(attempt);
        world.target().counted(attempt);
        report.count(attempt, isRecalled(attempt), world.target().scale());
        latest = attempt;
        failure = ScenarioTarget.failsWithoutAttack(attempt) ? attempt.reason() : failure;
        progress(() -> "attempt " + attempt.number()
                + report.bestScore(board).map(score -> ", best score " + score).orElse(""));
    }

    void progress(Supplier<String> status) {
        settings.progress().accept(() -> (world.name().isEmpty() ? "" : world.name() + ", ") + status.get());
    }

    /** For a user's plan. Wins without a loss have no order, and each may be another bug, so then only the latest counts. */
    void judgeLatest(PlanTarget target) {
        if (latest == null) {
            return;
        }
        if (target.hasUnorderedWins()) {
            judged = latest;
            failure = ScenarioTarget.failsWithoutAttack(latest) ? latest.reason() : "";
        }
        if (win().isEmpty()) {
            target.whyInconclusive(latest).ifPresent(reason -> doubt("the plan tested nothing: " + reason));
        }
    }

    /** Says why it is inconclusive, unless it has a win. */
    void doubt(String reason) {
        isDoubted = true;
        report.warn(world.name().isEmpty() ? reason : world.name() + ": " + reason);
    }

    /** Whether an attempt was read from the log instead of being run. */
    boolean isRecalled(Attempt attempt) {
        return attempt.number() <= recalled;
    }

    /** How many of its attempts were stored before. */
    long stored() {
        return stored;
    }

    public long spentNanos() {
        return spentNanos;
    }

    /** False if the budget ran out before anything was seen. */
    boolean hasBegun() {
        return board.attempts() > 0 || isDoubted || !failure.isEmpty();
    }

    Optional<Attempt> scored() {
        return judged == null ? board.best() : Optional.of(judged).filter(attempt -> attempt.rank() != Long.MIN_VALUE);
    }

    Optional<Attempt> win() {
        return scored().filter(attempt -> attempt.status() == Attempt.Status.WIN);
    }

    /** Whether it shows nothing of the target. */
    public boolean isInconclusive() {
        return win().isEmpty() && (isDoubted || !failure.isEmpty() || scored().isEmpty());
    }

    String answer() {
        Attempt win = win().orElse(null);
        if (win != null) {
            return "Attempt " + win.number() + " " + world.target().heading().winning() + ": " + win.reason() + ".";
        }
        return !failure.isEmpty()
                ? "No score: " + failure + ". Fix that first; \"omerta minimize\" with that --seed helps."
                : "No win in "
                        + (judged != null
                                ? "attempt " + judged.number()
                                : CampaignReport.counted(board.attempts(), "attempt"))
                        + ".";
    }

    @Override
    public void close() throws IOException {
        if (log != null) {
            log.close();
        }
    }
}
