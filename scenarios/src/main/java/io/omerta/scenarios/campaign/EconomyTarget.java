package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.rules.Ruled;
import io.omerta.reports.WholeFile;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Shrinker;
import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.trader.StrategyJson;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.nodes.trader.Schedule;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.text.Resolved;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An economy with a group of attackers. A schedule for that group wins if the honest members get less than a share of the service that
 * they get, in the last 365 days, while the group behaves as nodes do. It must do so with several seeds.
 */
public final class EconomyTarget implements PlanTarget {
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
                Ruled.rulesOf(study),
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
        ScenarioTarget.requireOneVariant(scenario);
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
        return Heading.of(
                scenario,
                List.of(List.of("steers", "the group " + attackers()), List.of("a win", goal())),
                "under every plan the honest members keep " + percent(100 * keptShare) + " of their service");
    }

    @Override
    public Scale scale() {
        return POINTS;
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
    public PlanLanguage language() {
        return language;
    }

    @Override
    public Proposer proposer(AttackerKind kind, long seed, Function<PlanLanguage, LlmAttacker> models) {
        boolean hasJobs = ScenarioDraft.of(scenario).has(trials.place + ".buys");
        return Proposer.of(
                this,
                switch (kind) {
                    case LLM_SEARCH ->
                        throw new InvalidInputException(
                                "llm-search tunes the moves of a challenge; for an economy choose llm or search");
                    case LLM -> models.apply(language);
                    case SEARCH -> new StrategySearch(language.days(), hasJobs, seed);
                    case RANDOM -> StrategySearch.random(language.days(), hasJobs, seed);
                });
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
                .or(() -> trial.open().stream()
                        .map(check -> "\"" + check.statement() + "\" is inconclusive: " + check.measured())
                        .findFirst());
    }

    @Override
    public Attempt judge(long number, Proposal proposal) {
        if (!proposal.problem().isEmpty()) {
            return Attempt.malformed(number, proposal);
        }
        Trial trial = run(schedule(proposal));
        double served = EconomyTrials.served(trial);
        int moves = proposal.entries().size();
        Optional<String> failure = failure(trial)
                .or(() -> Optional.of("the honest members had no jobs").filter(any -> Double.isNaN(served)));
        if (failure.isPresent()) {
            return new Attempt(
                    number,
                    proposal,
                    Attempt.Status.UNSCORED,
                    PlanResult.done(moves, null, trial.trace()),
                    new Attempt.Observed(List.of(), "under the plan of attempt " + number + ", " + failure.get(), ""));
        }
        long boundMicros = Math.round((100 - bound()) * MICROS);
        PlanResult.Loss loss = new PlanResult.Loss(Math.round((100 - served) * MICROS), boundMicros, outcome(trial));
        OptionalLong refuting = loss.scoreMicros() > 0 ? refutingSeed(schedule(proposal)) : OptionalLong.empty();
        if (refuting.isPresent()) {
            loss = new PlanResult.Loss(
                    boundMicros, boundMicros, loss.text() + ", but it does not win with seed " + refuting.getAsLong());
        }
        PlanResult result = PlanResult.done(moves, loss, trial.trace());
        return new Attempt(number, proposal, result.isWin() ? Attempt.Status.WIN : Attempt.Status.WITHIN_BOUND, result);
    }

    private String outcome(Trial trial) {
        return percent(EconomyTrials.served(trial)) + " of the last year's jobs are served, against "
                + percent(EconomyTrials.served(calm())) + " without the attack and a bound of " + percent(bound());
    }

    private Schedule schedule(Proposal proposal) {
        return schedule(proposal.entries());
    }

    private Schedule schedule(List<JsonNode> entries) {
        try {
            return language.schedule(entries);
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
        FoundScenario.save(draft.with("description", Resolved.quote(description)), file);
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

    /** Drops strategies, and gives settings their honest values. A run takes too long to try other numbers too. */
    private Schedule minimised(Schedule win, Predicate<Schedule> wins) {
        return schedule(
                Shrinker.plan(StrategyLanguage.entries(win), value -> List.of(), plan -> wins.test(schedule(plan))));
    }
}
