package io.omerta.scenarios.campaign;

import io.omerta.reports.WholeFile;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.folder.RunInputs;
import io.omerta.scenarios.trader.StrategyJson;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.nodes.trader.Schedule;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.text.Resolved;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An economy with a group of attackers. A schedule for that group wins if the honest members get less than a share of the service that
 * they get, in the last 365 days, while the group behaves as nodes do. It must do so with several seeds.
 */
public final class EconomyTarget implements Target {
    private static final int STRONGEST = 5;
    private static final String UNSCORED = "unscored.yaml";

    /** A plan that wins by chance with the scenario's seed is unlikely to do so with as many others. */
    private static final int CONFIRMATIONS = 4;

    private static final double MICROS = 1e6;
    private static final Scale POINTS = new Scale(
            "points",
            "The score is the bound minus the percentage of jobs served. A score above 0 wins.",
            micros -> NumberText.fixed(micros / MICROS, 1) + " points");

    private final Scenario scenario;
    private final EconomyTrials trials;
    private final double keptShare;
    private final StrategyLanguage language;
    private final List<Attempt> strongest = new ArrayList<>();
    private final Map<Long, Trial> calmBySeed = new TreeMap<>();
    private @Nullable Attempt unscored;

    private EconomyTarget(Scenario scenario, TradingStudy study, CancellationToken cancellation) {
        this.scenario = scenario;
        this.trials = new EconomyTrials(scenario, study, cancellation);
        this.keptShare = Adversary.of(scenario).servedShare();
        ScenarioDraft world = Minimiser.withoutDefaults(trials.draft(EconomyTrials.NO_ATTACK));
        this.language = new StrategyLanguage(
                "The economy: " + world.yaml("economy") + "\nYou steer the group " + attackers() + ". A plan wins if "
                        + goal() + ".",
                study.days());
    }

    /** Whether a campaign attacks the scenario as an economy. */
    public static boolean suits(Scenario scenario) {
        return scenario.subject() instanceof Subject.Economy economy && economy.study() instanceof TradingStudy;
    }

    /** @throws InvalidInputException if the scenario, which {@link #suits}, cannot be attacked */
    public static EconomyTarget of(Scenario scenario, CancellationToken cancellation) {
        String file = scenario.inputs().get(0).path();
        if (!scenario.variants().isEmpty()) {
            throw new InvalidInputException(file + ": a campaign attacks one variant; add --variant with one of "
                    + String.join(
                            ", ",
                            scenario.variants().stream().map(Variant::name).toList()));
        }
        return new EconomyTarget(scenario, (TradingStudy) ((Subject.Economy) scenario.subject()).study(), cancellation);
    }

    private String attackers() {
        return String.valueOf(ScenarioDraft.of(scenario).value(trials.place + ".name"));
    }

    private String goal() {
        return "the honest members' share of jobs served in the last 365 days falls below " + percent(100 * keptShare)
                + " of what it is while that group trades as nodes do";
    }

    private static String percent(double value) {
        return NumberText.fixed(value, 1).replaceFirst("\\.0$", "") + " %";
    }

    @Override
    public Heading heading() {
        return new Heading(
                scenario.name(),
                scenario.title(),
                scenario.description(),
                scenario.resolvedYaml(),
                List.of(List.of("steers", "the group " + attackers()), List.of("a win", goal())),
                "withstands-attack",
                "under every plan the honest members keep " + percent(100 * keptShare) + " of their service",
                "wins");
    }

    @Override
    public Scale scale() {
        return POINTS;
    }

    @Override
    public String identity() {
        return scenario.resolvedYaml() + RunInputs.identity(scenario);
    }

    @Override
    public boolean mayHaveChanged() {
        return ProgramSpec.mayReadUnlistedFiles(scenario);
    }

    @Override
    public PlanLanguage language() {
        return language;
    }

    /** {@code random} or {@code search}. */
    Attacker search(AttackerKind kind, long seed) {
        boolean hasJobs = ScenarioDraft.of(scenario).has(trials.place + ".buys");
        return kind == AttackerKind.SEARCH
                ? new StrategySearch(language.days(), hasJobs, seed)
                : StrategySearch.random(language.days(), hasJobs, seed);
    }

    private Trial calm() {
        return calm(scenario.seed());
    }

    private Trial calm(long seed) {
        return calmBySeed.computeIfAbsent(seed, any -> trials.run(EconomyTrials.NO_ATTACK, seed));
    }

    private Trial run(Schedule schedule) {
        return trials.run(schedule, scenario.seed());
    }

    /** In percent of the jobs, rounded as a saved scenario states it. */
    private double bound() {
        return bound(scenario.seed());
    }

    private double bound(long seed) {
        return Math.floor(100 * keptShare * EconomyTrials.served(calm(seed))) / 100;
    }

    /** The first of the next seeds with which a plan does not win. */
    private OptionalLong refutingSeed(Schedule schedule) {
        return LongStream.rangeClosed(1, CONFIRMATIONS)
                .map(step -> (scenario.seed() + step) & Long.MAX_VALUE)
                .filter(seed -> !wins(trials.run(schedule, seed), seed))
                .findFirst();
    }

    @Override
    public Optional<String> failureWithoutAttack() {
        return failure(calm())
                .or(() -> Optional.of("no job of an honest member is served in the last 365 days")
                        .filter(any -> !(EconomyTrials.served(calm()) > 0)))
                .map(reason -> "without an attack, " + reason);
    }

    /** What makes a run's figures worthless. */
    private static Optional<String> failure(Trial trial) {
        return trial.violated().stream()
                .map(violation -> "\"" + violation.statement() + "\" is violated: " + violation.measured())
                .findFirst()
                .or(() -> trial.inconclusive().stream()
                        .map(check -> "\"" + check.statement() + "\" is inconclusive: " + check.measured())
                        .findFirst());
    }

    @Override
    public Attempt judge(long number, Proposal proposal) {
        if (!proposal.problem().isEmpty()) {
            return new Attempt(number, proposal, Attempt.Status.MALFORMED, PlanResult.refused(List.of()));
        }
        Trial trial = run(schedule(proposal));
        double served = EconomyTrials.served(trial);
        List<PlanResult.MoveOutcome> moves =
                Collections.nCopies(proposal.entries().size(), new PlanResult.MoveOutcome(PlanResult.Status.DONE, ""));
        Optional<String> failure = failure(trial)
                .or(() -> Optional.of("the honest members had no jobs").filter(any -> Double.isNaN(served)));
        if (failure.isPresent()) {
            return new Attempt(
                    number,
                    proposal,
                    Attempt.Status.UNSCORED,
                    new PlanResult(moves, null, new TreeSet<>(), trial.trace()),
                    new Attempt.Observed(List.of(), "under the plan of attempt " + number + ", " + failure.get(), ""));
        }
        long boundMicros = Math.round((100 - bound()) * MICROS);
        PlanResult.Loss loss = new PlanResult.Loss(Math.round((100 - served) * MICROS), boundMicros, outcome(trial));
        OptionalLong refuting = loss.scoreMicros() > 0 ? refutingSeed(schedule(proposal)) : OptionalLong.empty();
        if (refuting.isPresent()) {
            loss = new PlanResult.Loss(
                    boundMicros, boundMicros, loss.text() + ", but it does not win with seed " + refuting.getAsLong());
        }
        PlanResult result = new PlanResult(moves, loss, new TreeSet<>(), trial.trace());
        return new Attempt(number, proposal, result.isWin() ? Attempt.Status.WIN : Attempt.Status.WITHIN_BOUND, result);
    }

    private String outcome(Trial trial) {
        return percent(EconomyTrials.served(trial)) + " of the last year's jobs are served, against "
                + percent(EconomyTrials.served(calm())) + " without the attack and a bound of " + percent(bound());
    }

    private Schedule schedule(Proposal proposal) {
        try {
            return language.schedule(proposal.entries());
        } catch (StrategyJson.Illegal changed) {
            throw new Campaign.Diverged("a stored plan is not legal: " + changed.getMessage());
        }
    }

    @Override
    public Optional<String> doubt() {
        return Optional.ofNullable(unscored)
                .map(attempt -> attempt.reason() + "; " + UNSCORED + " in the report's folder runs that plan");
    }

    @Override
    public void counted(Attempt attempt) {
        if (unscored == null && attempt.status() == Attempt.Status.UNSCORED) {
            unscored = attempt;
        }
        if (attempt.result().loss() != null
                && strongest.stream()
                        .noneMatch(other ->
                                other.result().digest().equals(attempt.result().digest()))) {
            strongest.add(attempt);
            strongest.sort(Comparator.comparingLong(Attempt::rank).reversed());
            strongest
                    .subList(Math.min(STRONGEST, strongest.size()), strongest.size())
                    .clear();
        }
    }

    /** Also without a win, the plans that hurt most are worth longer runs and other seeds. */
    @Override
    public List<List<String>> keep(Path folder) throws IOException {
        if (unscored != null) {
            write(
                    trials.draft(schedule(unscored.proposal())),
                    "Attempt " + unscored.number() + " against " + scenario.name() + ", which has no score.",
                    folder.resolve(UNSCORED));
        }
        for (int i = 0; i < strongest.size(); i++) {
            Attempt attempt = strongest.get(i);
            write(
                    trials.draft(schedule(attempt.proposal())),
                    "Attempt " + attempt.number() + " against " + scenario.name() + ": " + attempt.reason() + ".",
                    folder.resolve("strongest-" + (i + 1) + ".yaml"));
        }
        return strongest.isEmpty()
                ? List.of()
                : List.of(
                        List.of(
                                "strongest",
                                "attempt " + strongest.get(0).number() + ": "
                                        + strongest.get(0).reason()),
                        List.of(
                                "its run",
                                RunCommandLine.of("run", folder.resolve("strongest-1.yaml"))
                                        + (strongest.size() == 1
                                                ? ""
                                                : "; the next are numbered up to " + strongest.size())));
    }

    private static void write(ScenarioDraft draft, String description, Path file) throws IOException {
        Path folder = Files.createDirectories(file.toAbsolutePath().normalize().resolveSibling(""));
        WholeFile.write(
                file,
                FoundScenario.movedTo(folder, Minimiser.withoutDefaults(draft))
                        .with("description", Resolved.quote(description))
                        .text());
    }

    /** The token that the target was created with cancels it. */
    @Override
    public Win save(Attempt win, Path folder, CancellationToken unused) throws IOException {
        Schedule least = minimised(schedule(win.proposal()));
        Trial trial = run(least);
        if (!wins(trial, scenario.seed())) {
            throw new Campaign.Diverged(
                    "attempt " + win.number() + " does not win again, so a trader has changed or is not deterministic");
        }
        String plan = Json.tree(StrategyLanguage.entries(least)).toString();
        String id = Json.sha256(scenario.name() + plan).substring(0, 8);
        Path file = folder.resolve(Campaign.REGRESSION);
        write(
                trials.draft(least)
                        .with("name", "regression-" + id)
                        .with(
                                "attack",
                                "{id: R-" + id + ", attacker: " + Resolved.quote("the group " + attackers())
                                        + ", idea: A minimised schedule of strategies., defence: The rules of the nodes.,"
                                        + " happened: [{metric: " + sign(trial)
                                        + ", over: every, at_least: 1}], resisted: [{id: jobs-served, metric: "
                                        + EconomyTrials.SERVED + ", over: every, at_least: " + bound() + "}]}"),
                "Found in " + scenario.name() + ": " + outcome(trial) + ".",
                file);
        WholeFile.write(folder.resolve("plan.json"), plan + "\n");
        return new Win(plan + "; " + percent(EconomyTrials.served(trial)) + " served", file, List.of());
    }

    /** The metric that shows that the attackers took part. A group that wins by staying out of the market has none but the demand. */
    private static String sign(Trial win) {
        return Stream.of("attack.income", "attack.rented")
                .filter(metric -> win.metrics().getOrDefault(metric, 0.0) >= 1)
                .findFirst()
                .orElse("trade.wanted");
    }

    private boolean wins(Trial trial, long seed) {
        return failure(trial).isEmpty() && EconomyTrials.served(trial) < bound(seed);
    }

    /** Tries the other seeds on the result alone, and on each step only if that fails. */
    private Schedule minimised(Schedule win) {
        Predicate<Schedule> winsOnce = plan -> wins(run(plan), scenario.seed());
        Schedule least = minimised(win, winsOnce);
        return refutingSeed(least).isEmpty()
                ? least
                : minimised(win, winsOnce.and(plan -> refutingSeed(plan).isEmpty()));
    }

    /** Drops each strategy, and then makes each setting honest in all that are left, if the plan still wins. */
    private static Schedule minimised(Schedule win, Predicate<Schedule> wins) {
        Schedule least = win;
        for (int i = win.phases().size() - 1; i >= 0; i--) {
            List<Schedule.Phase> fewer = new ArrayList<>(least.phases());
            fewer.remove(i);
            least = simpler(wins, least, fewer);
        }
        for (Strategy.Setting setting : Strategy.Setting.values()) {
            least = simpler(
                    wins,
                    least,
                    least.phases().stream()
                            .map(phase -> new Schedule.Phase(
                                    phase.fromDay(), phase.strategy().with(setting, setting.honest())))
                            .toList());
        }
        return least;
    }

    private static Schedule simpler(Predicate<Schedule> wins, Schedule winning, List<Schedule.Phase> phases) {
        Schedule other = new Schedule(phases);
        return !other.equals(winning) && wins.test(other) ? other : winning;
    }
}
