package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.reports.WholeFile;
import io.omerta.reports.view.ViewPage;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.PlanTrials;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.network.plan.Flaw;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One attacker against one target. Each attempt is stored as it ends, and the same campaign continues where it stopped. */
public final class Campaign {
    /** The file of attempts in a campaign's folder. */
    public static final String LOG = "attempts.jsonl";

    /** The minimised win in that folder. */
    public static final String REGRESSION = "regression.yaml";

    /** A stored attempt came out differently. */
    public static final class Diverged extends RuntimeException {
        private static final long serialVersionUID = 1;

        Diverged(String message) {
            super(message);
        }
    }

    private record Stored(Attempt attempt, String program, long cpuNanos) {
        static Stored of(JsonNode line, int version) {
            int prompt = line.path("prompt_version").asInt(1);
            if (prompt != version) {
                throw new InvalidInputException(
                        "this campaign uses prompt version " + prompt
                                + ", and this run has version " + version
                                + "; its report stays as it is; to record again, repeat the command with another --out and without --replay");
            }
            return new Stored(
                    Attempt.fromJson(line),
                    line.path("program").asText(),
                    line.path("cpu_nanos").asLong());
        }
    }

    private final Target target;
    private final CampaignSettings settings;

    private final Path folder;
    private final Scoreboard board = new Scoreboard();
    private final CampaignReport report;
    private int promptVersion = CommonDialect.PROMPT_VERSION;
    private long spentNanos;
    private @Nullable Attempt latest;

    private Campaign(Target target, String attacker, CampaignSettings settings) {
        this.target = target;
        this.settings = settings;
        this.folder = folder(target, attacker, settings);
        this.report = new CampaignReport(target, attacker, board, settings);
    }

    static Path folder(Target target, String attacker, CampaignSettings settings) {
        return settings.folder(target.heading().name() + "-" + attacker, target.identity());
    }

    /** Runs until the attacker wins or a budget is spent, and writes the report. */
    public static Reported run(
            ChallengeLoader.Loaded source, List<Flaw> flaws, AttackerKind kind, CampaignSettings settings)
            throws Exception {
        return run(ChallengeTarget.of(source, flaws), kind, settings);
    }

    /** The same for a challenge that has been set up. */
    public static Reported run(ChallengeTarget current, AttackerKind kind, CampaignSettings settings) throws Exception {
        Path folder = folder(current, kind.word(), settings);
        settings.requireRecorded(folder);
        Attackers attackers = new Attackers(settings, folder);
        ChallengeTarget target = current.metBy(attackers);
        return new Campaign(target, kind.word(), settings)
                .run(attackers.create(kind, target.referee().challenge()), attackers);
    }

    /** The same for a scenario. */
    public static Reported run(ScenarioTarget target, AttackerKind kind, CampaignSettings settings) throws Exception {
        Path folder = folder(target, kind.word(), settings);
        settings.requireRecorded(folder);
        return run(target, kind, settings, new Attackers(settings, folder));
    }

    static Reported run(ScenarioTarget target, AttackerKind kind, CampaignSettings settings, Attackers attackers)
            throws Exception {
        if (kind == AttackerKind.LLM_SEARCH) {
            throw new InvalidInputException(
                    "llm-search tunes the loss in a challenge, and a scenario has none; choose llm or search");
        }
        Campaign campaign = new Campaign(target, kind.word(), settings);
        if (!campaign.holdsWithoutAttack()) {
            return campaign.finish();
        }
        return kind.needsModel()
                ? campaign.run(attackers.model(target.language()), attackers)
                : campaign.fuzz(target, kind);
    }

    /** The same for an economy. */
    public static Reported run(EconomyTarget target, AttackerKind kind, CampaignSettings settings) throws Exception {
        if (kind == AttackerKind.LLM_SEARCH) {
            throw new InvalidInputException(
                    "llm-search tunes the moves of a challenge; for an economy choose llm or search");
        }
        Campaign campaign = new Campaign(target, kind.word(), settings);
        Attackers attackers = new Attackers(settings, campaign.folder);
        if (!campaign.holdsWithoutAttack()) {
            return campaign.finish();
        }
        return campaign.run(
                kind.needsModel() ? attackers.model(target.language()) : target.search(kind, settings.seed()),
                attackers);
    }

    private boolean holdsWithoutAttack() {
        settings.progress().accept(() -> "running without an attack");
        Optional<String> failure = target.failureWithoutAttack();
        failure.ifPresent(report::failsWithoutAttack);
        return failure.isEmpty();
    }

    /** The fuzzer learns from each step of its runs, so it starts again instead of resuming. */
    private Reported fuzz(ScenarioTarget scenario, AttackerKind kind) throws Exception {
        try (JsonLog log = new JsonLog(folder.resolve(LOG))) {
            boolean compares = settings.replays() && !log.isEmpty();
            if (!compares) {
                log.clear();
            }
            Budget budget = new Budget(
                    Long.MAX_VALUE,
                    compares ? Long.MAX_VALUE : settings.cpuNanos(),
                    settings.cpuClock(),
                    settings.context().cancellation());
            try {
                scenario.search(kind, settings.seed(), budget, attempt -> fuzzed(attempt, log, compares));
            } catch (CancellationException stop) {
                report.stopped(String.valueOf(stop.getMessage()));
            } catch (UncheckedIOException e) {
                throw Objects.requireNonNull(e.getCause());
            }
            reportStored(compares ? board.attempts() : 0);
            return finish();
        }
    }

    /** Whether the fuzzer continues. */
    private boolean fuzzed(Attempt attempt, JsonLog log, boolean compares) {
        try {
            if (compares) {
                Optional<Stored> stored = next(log);
                if (stored.isEmpty()) {
                    return false;
                }
                requireSame(attempt, stored.get());
            } else {
                store(attempt, log);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        count(attempt, false);
        return board.attempts() < settings.attempts();
    }

    private Reported run(Attacker attacker, Attackers attackers) throws Exception {
        promptVersion = attackers.promptVersion();
        try (JsonLog log = new JsonLog(folder.resolve(LOG))) {
            try {
                resume(log, attacker);
                boolean continues = !settings.replays() || board.attempts() == 0;
                while (continues && settings.allowsMore(board, spentNanos)) {
                    attacker.observe(attempt(log, attacker));
                }
            } catch (UndecidedException | CancellationException stop) {
                report.stopped(String.valueOf(stop.getMessage()));
            } catch (UnusableModelException refusal) {
                throw new InvalidInputException(
                        refusal.getMessage() + "; the attempts so far are kept in " + folder, refusal);
            }
            attackers.warnings().forEach(warning -> report.fact("warning", warning));
            attackers.usage().ifPresent(usage -> report.fact("model", usage));
            return finish();
        }
    }

    /**
     * Adds one plan from outside to the campaign of such plans. A replay only runs the stored ones again.
     *
     * @param feedback receives the attempt
     */
    public static Reported submit(
            Target target, Proposal proposal, CampaignSettings settings, Consumer<Attempt> feedback) throws Exception {
        Campaign campaign = new Campaign(target, "outside", settings);
        try (JsonLog log = new JsonLog(campaign.folder.resolve(LOG))) {
            if (log.isEmpty() && !campaign.holdsWithoutAttack()) {
                return campaign.finish();
            }
            for (Optional<Stored> next = campaign.next(log); next.isPresent(); next = campaign.next(log)) {
                campaign.restore(next.get(), next.get().attempt().proposal());
            }
            if (settings.replays()) {
                campaign.reportStored(campaign.board.attempts());
            }
            if (!settings.replays() || campaign.board.attempts() == 0) {
                feedback.accept(campaign.attempt(log, () -> target.completed(proposal)));
            }
            if (target instanceof ScenarioTarget && campaign.latest != null) {
                // Such wins have no order, and each may be another bug.
                campaign.report.judgeOnly(campaign.latest);
            }
            if (campaign.latest != null && campaign.report.win().isEmpty()) {
                target.whyInconclusive(campaign.latest).ifPresent(campaign.report::inconclusive);
            }
            return campaign.finish();
        }
    }

    private Optional<Stored> next(JsonLog log) throws IOException {
        return log.next(line -> Stored.of(line, promptVersion));
    }

    private void resume(JsonLog log, Attacker attacker) throws IOException {
        while (settings.allowsMore(board, spentNanos)) {
            Optional<Stored> next = next(log);
            if (next.isEmpty()) {
                break;
            }
            attacker.observe(restore(next.get(), attacker.propose()));
        }
        reportStored(board.attempts());
    }

    private void reportStored(long attempts) {
        if (attempts > 0) {
            report.fact(
                    settings.replays() ? "replayed" : "resumed",
                    (settings.replays() ? "identical up to attempt " : "after attempt ") + attempts);
        } else if (settings.replays()) {
            report.fact("replayed", "no stored attempts to compare with");
        }
    }

    private Attempt restore(Stored stored, Proposal proposal) {
        long number = board.attempts() + 1;
        boolean sameProgram = stored.program().equals(settings.program());

        boolean isRecalled = sameProgram && !settings.replays();
        Attempt attempt = isRecalled
                ? new Attempt(
                        number,
                        proposal,
                        stored.attempt().status(),
                        stored.attempt().result(),
                        stored.attempt().observed())
                : target.judge(number, proposal);
        requireSame(attempt, stored);
        spentNanos = stored.cpuNanos();
        count(attempt, isRecalled);
        return attempt;
    }

    private void requireSame(Attempt attempt, Stored stored) {
        boolean sameProgram = stored.program().equals(settings.program());
        // The digest covers every simulated message, and another build may send others with the same outcome.
        List<String> ignored = sameProgram ? List.of() : List.of("digest");
        if (!Json.text(attempt.toJson().remove(ignored))
                .equals(Json.text(stored.attempt().toJson().remove(ignored)))) {
            throw new Diverged("attempt " + attempt.number() + " differs from the one in " + folder.resolve(LOG)
                    + (sameProgram ? "" : ", which build " + stored.program() + " wrote")
                    + (target.mayHaveChanged() ? "; if the program has changed, list its files in workload.files" : "")
                    + "; move that file away to start again");
        }
    }

    private Attempt attempt(JsonLog log, Attacker attacker) throws IOException {
        long before = settings.cpuClock().getAsLong();
        Attempt attempt = target.judge(board.attempts() + 1, attacker.propose());
        spentNanos += settings.cpuClock().getAsLong() - before;
        store(attempt, log);
        count(attempt, false);
        return attempt;
    }

    private void store(Attempt attempt, JsonLog log) throws IOException {
        log.append(attempt.toJson()
                .put("program", settings.program())
                .put("prompt_version", promptVersion)
                .put("cpu_nanos", spentNanos));
    }

    /** @param isRecalled whether it was read from the log instead of being run */
    private void count(Attempt attempt, boolean isRecalled) {
        board.add(attempt);
        target.counted(attempt);
        latest = attempt;
        if (attempt.reason().equals(PlanTrials.ABORTED)) {
            report.aborted(attempt, isRecalled);
        }
        if (ScenarioTarget.failsWithoutAttack(attempt)) {
            report.failsWithoutAttack(attempt.reason());
        }
        settings.progress()
                .accept(() -> "attempt " + attempt.number()
                        + board.best()
                                .filter(best -> best.observed() == null)
                                .map(best -> ", best score " + report.score(best))
                                .orElse(""));
    }

    private Reported finish() throws Exception {
        target.keep(folder).forEach(row -> report.fact(row.get(0), row.get(1)));
        target.doubt().ifPresent(report::doubted);
        Attempt win = report.win().orElse(null);
        try {
            if (win != null) {
                report.found(save(win));
            }
        } catch (CancellationException stop) {
            report.stopped("interrupted before the win was minimised");
        }
        return Reported.write(report.result(), Files.createDirectories(folder));
    }

    private Target.Win save(Attempt win) throws Exception {
        String key = Json.sha256(settings.program() + win.toJson());
        Optional<Target.Win> earlier = settings.replays() ? Optional.empty() : SavedWin.read(key, folder);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        settings.progress().accept(() -> "minimising the win of attempt " + win.number());
        Target.Win saved = target.save(win, folder, settings.context().cancellation());
        Scenario regression = ScenarioLoader.load(saved.regression(), List.of());
        if (regression.subject() instanceof Subject.Mesh) {
            WholeFile.write(folder.resolve(CampaignReport.VIEW), view(regression));
        }
        SavedWin.write(saved, key, folder);
        return saved;
    }

    private static String view(Scenario win) throws Exception {
        try {
            return ViewPage.html(ReplicationView.record(win, win.seed(), "the minimised win", events -> {})
                    .recording());
        } catch (SimulationFailure failure) {
            return "<!doctype html><title>No playback</title><p>The plan makes the model fail; run the regression to see its error.";
        }
    }
}
