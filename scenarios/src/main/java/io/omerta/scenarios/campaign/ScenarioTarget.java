package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.reports.WholeFile;
import io.omerta.reports.view.Stretch;
import io.omerta.reports.view.Transcript;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.PlanMoves;
import io.omerta.scenarios.hunt.PlanTrials;
import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Any scenario with nodes: a plan of faults and lies wins if it violates a property that holds without it. */
public final class ScenarioTarget implements PlanTarget {
    private static final String NO_VIOLATION = "no property was violated";

    private static final String UNDECIDED = "no verdict on ";

    private final Scenario scenario;
    private final CancellationToken cancellation;
    private final PlanTrials trials;
    private final ScenarioLanguage language;
    private long attempts;
    private long undecided;
    private String firstUndecided = "";
    private boolean isWon;

    private ScenarioTarget(Scenario scenario, CancellationToken cancellation, PlanTrials trials) {
        this.scenario = scenario;
        this.cancellation = cancellation;
        this.trials = trials;
        this.language = new ScenarioLanguage(scenario, trials);
    }

    /** @throws InvalidInputException if the scenario cannot be attacked */
    public static ScenarioTarget of(Scenario scenario) {
        return of(scenario, new CancellationToken());
    }

    /** The same with runs that can be cancelled. */
    public static ScenarioTarget of(Scenario scenario, CancellationToken cancellation) {
        Hunt.requirePrey(scenario, scenario.inputs().getFirst().path());
        requireOneVariant(scenario);
        return new ScenarioTarget(scenario, cancellation, new PlanTrials(scenario, cancellation));
    }

    static void requireOneVariant(Scenario scenario) {
        if (!scenario.variants().isEmpty()) {
            throw new InvalidInputException(
                    scenario.inputs().getFirst().path() + ": a campaign attacks one variant; add --variant with one of "
                            + scenario.variants().stream().map(Variant::name).collect(Collectors.joining(", ")));
        }
    }

    @Override
    public Heading heading() {
        List<List<String>> facts = new ArrayList<>(List.of(
                List.of("faults", trials.moves().faults()),
                List.of("liars", trials.moves().liars())));
        if (!trials.moves().unfuzzed().isEmpty()) {
            facts.add(List.of(
                    "note",
                    "random and search cannot draw "
                            + String.join(", ", trials.moves().unfuzzed())));
        }
        return Heading.of(scenario, facts, "no plan violates a property that holds without it");
    }

    @Override
    public String identity() {
        return RunDirectory.identity(scenario);
    }

    @Override
    public boolean mayHaveChanged() {
        return ProgramSpec.mayReadUnlistedFiles(scenario);
    }

    @Override
    public boolean hasUnorderedWins() {
        return true;
    }

    @Override
    public void counted(Attempt attempt) {
        attempts++;
        isWon |= attempt.status() == Attempt.Status.WIN;
        boolean isAborted = !attempt.proposal().isWritten() && attempt.reason().equals(PlanTrials.ABORTED);
        if ((isAborted || attempt.reason().startsWith(UNDECIDED)) && undecided++ == 0) {
            firstUndecided = isAborted ? "no result" : attempt.reason();
        }
    }

    @Override
    public Optional<String> doubt() {
        return isWon || 2 * undecided <= attempts
                ? Optional.empty()
                : Optional.of(
                        "inconclusive, because " + undecided + " of " + CampaignReport.counted(attempts, "attempt")
                                + " left a property open; the first had " + firstUndecided);
    }

    @Override
    public PlanLanguage language() {
        return language;
    }

    @Override
    public Proposer proposer(AttackerKind kind, long seed, Function<PlanLanguage, LlmAttacker> models) {
        return switch (kind) {
            case LLM_SEARCH ->
                throw new InvalidInputException(
                        "llm-search tunes the loss in a challenge, and a scenario has none; choose llm or search");
            case LLM -> Proposer.of(this, models.apply(language));
            case RANDOM, SEARCH ->
                round -> {
                    if (round.holdsWithoutAttack(this)) {
                        round.search(this, (budget, continues) -> search(kind, seed, budget, continues));
                    }
                };
        };
    }

    /** The properties, means and moves. It names no file, title or setting of the workload. */
    public String briefingWithoutSource() {
        return language.briefingWithoutSource();
    }

    @Override
    public Optional<String> failureWithoutAttack() {
        return trials.failureWithoutAttack();
    }

    @Override
    public Attempt judge(long number, Proposal proposal) {
        if (!proposal.problem().isEmpty()) {
            return Attempt.malformed(number, proposal);
        }
        List<String> refusals = trials.moves().refusals(proposal.entries());
        if (!refusals.stream().allMatch(String::isEmpty)) {
            return new Attempt(number, proposal, Attempt.Status.REFUSED, PlanResult.refused(refusals));
        }
        PlanTrials.Run run = trials.run(proposal.entries());
        return attempt(number, proposal, run, run.trial() != null && proposal.isWritten() ? transcript(run) : "");
    }

    /** A drawn run of which nothing else is known. */
    static Attempt held(long number) {
        return new Attempt(
                number,
                Proposal.drawn(List.of()),
                Attempt.Status.HELD,
                PlanResult.done(0, null, ""),
                new Attempt.Observed(List.of(), NO_VIOLATION, "", false));
    }

    static Attempt attempt(long number, Proposal proposal, PlanTrials.Run run, String transcript) {
        Trial trial = run.trial();
        Attempt.Status status = trial == null
                ? Attempt.Status.UNSCORED
                : run.won().isEmpty() ? Attempt.Status.HELD : Attempt.Status.WIN;
        String verdict = switch (status) {
            case WIN -> run.won().stream().map(PlanTrials::text).collect(Collectors.joining("; "));
            case HELD -> NO_VIOLATION;
            default -> run.unscored();
        };
        return new Attempt(
                number,
                proposal,
                status,
                PlanResult.done(run.plan().size(), null, trial == null ? "" : trial.trace()),
                new Attempt.Observed(
                        run.won().stream().map(Trial.Violation::id).toList(), verdict, transcript, run.isOutOfTime()));
    }

    /** The steps that were asked for, or else those before the violation, or else those after the last fault began. */
    private String transcript(PlanTrials.Run run) {
        Scenario attacked = trials.moves().apply(run.plan()).loadAs(scenario.name());
        Optional<PlanMoves.Window> asked = trials.moves().window(run.plan());
        PlanMoves.Window window = asked.orElse(new PlanMoves.Window(
                trials.moves().startsNanos(run.plan()).max().orElse(0), List.of()));
        try {
            ReplicationView.Seen seen =
                    ReplicationView.record(attacked, attacked.seed(), "", Stretch.from(0), events -> {});
            boolean showsCause =
                    asked.isEmpty() && !run.won().isEmpty() && seen.causeNanos().isPresent();
            long nanos = showsCause ? seen.causeNanos().getAsLong() : window.fromNanos();
            if (!seen.recording().reaches(nanos)) {
                seen = ReplicationView.record(
                        attacked, attacked.seed(), "", seen.recording().around(nanos), events -> {});
            }
            return new Transcript(seen.recording()).text(nanos, showsCause, window.nodes());
        } catch (SimulationFailure failure) {
            return "The model failed at " + VirtualTime.format(failure.timeNanos()) + ".";
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("a run that has ended can be repeated", e);
        }
    }

    /**
     * Lets the fuzzer attack, until a property is violated. That plan is judged like a written one.
     *
     * @param continues receives each attempt
     * @return the common kinds of fault that it has not tried
     */
    List<String> search(AttackerKind kind, long seed, Budget budget, Predicate<Attempt> continues) {
        AtomicLong numbers = new AtomicLong(budget.runs());
        return trials.search(kind != AttackerKind.RANDOM, seed, budget, run -> {
            long number = numbers.incrementAndGet();
            Proposal proposal = Proposal.drawn(run.plan());
            boolean held = run.won().isEmpty();
            Attempt attempt = held ? withoutWin(number, proposal, run) : judge(number, proposal);
            if (!held && attempt.status() != Attempt.Status.WIN && !failsWithoutAttack(attempt)) {
                throw new IllegalStateException("the fuzzer's finding " + run.plan()
                        + " does not repeat; is the model deterministic? " + attempt.reason());
            }
            return continues.test(attempt) && held;
        });
    }

    /** Its reason is stored, so that a doubt outlasts an interruption. */
    private Attempt withoutWin(long number, Proposal proposal, PlanTrials.Run run) {
        Attempt attempt = attempt(number, proposal, run, "");
        return Optional.ofNullable(run.trial())
                .flatMap(trials::undecided)
                .map(why -> new Attempt(
                        number,
                        proposal,
                        attempt.status(),
                        attempt.result(),
                        new Attempt.Observed(List.of(), UNDECIDED + why, "", false)))
                .orElse(attempt);
    }

    /** The winning plan as JSON, if {@code random} or {@code search} finds one in so many runs. */
    public Optional<String> search(AttackerKind kind, long seed, long runs) {
        Scoreboard board = new Scoreboard();
        search(kind, seed, new Budget(runs, Long.MAX_VALUE, () -> 0, cancellation), attempt -> {
            board.add(attempt);
            return true;
        });
        return board.win().map(win -> json(win.proposal().entries()));
    }

    /** Whether the attempt, even a stored one, met a seed with which the scenario fails by itself. */
    static boolean failsWithoutAttack(Attempt attempt) {
        return attempt.status() == Attempt.Status.UNSCORED && !attempt.reason().equals(PlanTrials.ABORTED);
    }

    /** As JSON. */
    public String minimisedPlan(Attempt win) {
        return json(minimise(win).plan());
    }

    private PlanTrials.Least minimise(Attempt win) {
        PlanTrials.Run again = trials.run(win.proposal().entries());
        if (again.won().isEmpty()) {
            throw new Campaign.Diverged("attempt " + win.number()
                    + " does not win again, so the model has changed or is not deterministic");
        }
        return trials.minimise(again);
    }

    private static String json(List<JsonNode> plan) {
        return plan.stream().map(JsonNode::toString).collect(Collectors.joining(",\n ", "[", "]"));
    }

    /** The token that the target was created with cancels it. */
    @Override
    public Win save(Attempt win, Path folder, CancellationToken unused) throws IOException {
        PlanTrials.Least least = minimise(win);
        Path file = folder.resolve(Campaign.REGRESSION);
        trials.write(least, file);
        // A later win replaces the regression.
        WholeFile.write(folder.resolve("regression-" + win.number() + ".yaml"), Files.readString(file));
        WholeFile.write(folder.resolve("plan.json"), json(least.plan()) + "\n");
        Trial.Violation violation = least.failing().violation();
        return new Win(
                json(least.plan()).replace("\n", ""),
                file,
                List.of(new Table(
                        "win",
                        "The win",
                        "The result of the minimised plan. Without it, no property is violated.",
                        List.of("property", "result"),
                        List.of(List.of(violation.statement(), PlanTrials.text(violation))))));
    }
}
