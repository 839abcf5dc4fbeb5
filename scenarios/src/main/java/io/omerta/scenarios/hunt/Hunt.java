package io.omerta.scenarios.hunt;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.OwnChecks;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Coverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Guided fuzzing of a scenario: makes the runs that a {@link RuleSearch} proposes for each of its settings, until a property is violated.
 * Each run is drawn when a fixed number of earlier ones is known, so the result does not depend on how many are made at once.
 */
public final class Hunt {
    /** Far more than any rule is drawn for. One that gets there is stopped. */
    public static final int RULE_FIRINGS_MAX = 100;

    /** Whoever floods a network makes runs long, and shows nothing by that. */
    private static final int GROWTH = 20;

    /** Drafts that do not load cost no run. A scenario that allows no fault at all must not keep the search going. */
    private static final int INVALID_MAX = 1_000;

    /** One more run is drawn ahead for each so many that have ended, up to a limit: the first runs teach most. */
    private static final int RUNS_PER_AHEAD = 6;

    private static final int AHEAD_MAX = 64;

    /** Of so many runs one is the first of another setting, while the scenario declares more. */
    private static final int RUNS_PER_SETTING = 4;

    private final Scenario scenario;
    private final Means means;
    private final Mode mode;
    private final Trials trials;
    private final Watcher watcher;
    private final Set<String> known;
    private final OrderedRuns<Ended> runs;
    private final Iterator<ScenarioDraft> settings;
    private final long seed;
    private final RandomStream lots;
    private final List<RuleSearch> searches = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> anyway = new TreeSet<>();
    private boolean listsTransitions;
    private int drawn;
    private int ended;
    private int unjudged;
    private int endless;
    private int unrepeated;
    private String firstUnrepeated = "";
    private int unsearched;

    /** A declared setting may be far larger than the written one, but it must not flood for ever. */
    private long settingEventsMax = Long.MAX_VALUE;

    private int invalidInARow;
    private @Nullable Failing found;

    /**
     * A run that has ended.
     *
     * @param outcome null if it was not made, or was no valid scenario
     * @param learner takes whether it has covered anything new
     */
    private record Ended(Attempt.@Nullable Outcome outcome, long mostEvents, Consumer<Boolean> learner) {}

    private Hunt(Scenario scenario, Means means, Mode mode, Trials trials, Watcher watcher, OrderedRuns<Ended> runs) {
        this.scenario = scenario;
        this.means = means;
        this.mode = mode;
        this.trials = trials;
        this.watcher = watcher;
        this.runs = runs;
        this.known = means.except().stream().map(FirstFailure::named).collect(Collectors.toSet());
        long earlier = trials.budget().runs();
        // A search that is resumed must not draw its earlier runs again.
        this.seed = earlier == 0
                ? scenario.seed()
                : new RandomStreams(scenario.seed())
                        .stream("hunt.after-" + earlier).nextLong();
        // It also begins with the settings that it has not reached.
        long reached = earlier / RUNS_PER_SETTING;
        this.settings = mode.isOfPlans()
                ? Collections.emptyIterator()
                : Stream.concat(others().skip(reached), others().limit(reached)).iterator();
        this.lots = new RandomStreams(seed).stream("hunt.lots");
    }

    private Stream<ScenarioDraft> others() {
        return DeclaredWorlds.others(scenario, scenario.seed()).map(world -> FirstFailure.alone(world.scenario()));
    }

    /**
     * What came of a hunt.
     *
     * @param failing what was found, or null
     * @param covered transitions and kinds of faults that any run came by
     * @param anyway properties that were violated, but would have been without the scenario's changes of the protocol, too
     * @param unjudged runs that came to no result, such as those that grew too long
     * @param untried kinds of fault that it should have tried, and that no run with a result had
     * @param endless runs in which a rule was stopped because it kept setting itself off
     * @param unrepeated runs with a violation that their single faults did not cause again
     * @param firstUnrepeated the seed and the violation of the first of these
     * @param unsearched declared settings whose run had no result even without added faults
     */
    public record Result(
            @Nullable Failing failing,
            int covered,
            Set<String> anyway,
            int unjudged,
            List<String> untried,
            int endless,
            int unrepeated,
            String firstUnrepeated,
            int unsearched) {
        /** Of a hunt in which no run has ended. */
        public static final Result NONE = new Result(null, 0, Set.of(), 0, List.of(), 0, 0, "", 0);
    }

    /** Sees every run of a hunt when it has ended. */
    @FunctionalInterface
    public interface Watcher {
        /**
         * A run has ended.
         *
         * @param draft what was run, with its seed
         * @param trial null if it came to no result
         * @param covered transitions and kinds of faults that any run came by so far
         */
        void tried(ScenarioDraft draft, @Nullable Trial trial, int covered);

        /** The run that ends next is the finding. */
        default void found(Failing failing) {}
    }

    /** @throws InvalidInputException unless the scenario in a file is about nodes, and {@link #hasPrey} */
    public static void requirePrey(Scenario scenario, String file) {
        if (!(scenario.subject() instanceof Subject.Mesh)) {
            throw new InvalidInputException(file
                    + ": an attack needs a network scenario, and this is an economic study; see: omerta search --help");
        }
        if (!hasPrey(scenario)) {
            throw new InvalidInputException(
                    file
                            + ": nothing in this scenario can be violated; run sessions, give your model checks(), or add an expectation with at_most");
        }
    }

    /** Whether an adversary can violate anything: not what he has to bring about, such as that locks are made. */
    public static boolean hasPrey(Scenario scenario) {
        return scenario.mesh().workload() instanceof ModelledWorkload modelled && modelled.hasProperties()
                || scenario.expectations().stream().anyMatch(each -> !FirstFailure.wantsSomething(each))
                || scenario.attack() != null
                        && scenario.attack().resisted().stream()
                                .anyMatch(claim -> claim instanceof Attack.Measured measured
                                        && !FirstFailure.wantsSomething(measured.expectation()))
                || OwnChecks.exist(scenario)
                || scenario.variants().stream().anyMatch(variant -> hasPrey(variant.scenario()));
    }

    /**
     * Hunts.
     *
     * @param scenario without variants, about nodes
     * @param known properties whose violation is nothing new
     */
    public static Result run(Scenario scenario, Set<String> known, Trials trials, Watcher watcher) {
        return run(scenario, known, FaultModel.DEFAULT, trials, watcher);
    }

    /** Whether the fuzzer injects faults into the scenario's workload. */
    public static boolean injectsFaults(Scenario scenario) {
        return Attacker.of(scenario).faults() != Attacker.Faults.NONE;
    }

    /** The same, and whether a model allows any. */
    public static boolean injectsFaults(Scenario scenario, FaultModel faults) {
        return injectsFaults(scenario) && !faults.widened().after(List.of()).isEmpty();
    }

    /** Hunts with the faults that a model allows. */
    public static Result run(Scenario scenario, Set<String> known, FaultModel faults, Trials trials, Watcher watcher) {
        return run(scenario, Means.of(scenario).with(faults, known), Mode.GUIDED, trials, watcher);
    }

    /** The baseline for {@link #run}: no run varies the rules or moves of an earlier one. */
    public static Result runUnguided(
            Scenario scenario, Set<String> known, FaultModel faults, Trials trials, Watcher watcher) {
        return run(scenario, Means.of(scenario).with(faults, known), Mode.UNGUIDED, trials, watcher);
    }

    /** The faults that a hunt of a scenario injects, in words. */
    public static String describe(FaultModel faults) {
        return faults.widened().toString();
    }

    /** How runs are chosen. */
    enum Mode {
        GUIDED,
        UNGUIDED,
        /** Guided, within what a plan can express. */
        GUIDED_PLANS,
        /** The same without feedback, as a baseline. */
        RANDOM_PLANS;

        boolean hasFeedback() {
            return this == GUIDED || this == GUIDED_PLANS;
        }

        boolean isOfPlans() {
            return this == GUIDED_PLANS || this == RANDOM_PLANS;
        }
    }

    static Result run(Scenario scenario, Means means, Mode mode, Trials trials, Watcher watcher) {
        if (scenario.mesh().recovery() != null
                && means.faults().after(List.of()).contains(FaultKind.CRASH_STOP)) {
            throw new InvalidInputException(scenario.name()
                    + ": the fault crash-stop never ends, so \"then\" could never begin; remove one of the two");
        }
        // A run that nobody wants in the end must not spend a language model's budget.
        boolean hasAgents = !AgentServices.agentsOf(scenario).isEmpty();
        try (OrderedRuns<Ended> runs = new OrderedRuns<>(hasAgents ? 1 : trials.threads())) {
            return new Hunt(scenario, means, mode, trials, watcher, runs).search();
        }
    }

    /** A run with more events is aborted. */
    static long mostEvents(Trial undisturbed) {
        return GROWTH * undisturbed.events() + 100_000;
    }

    private Result search() {
        Budget budget = trials.budget();
        Ended first = budget.isSpent() ? null : open(FirstFailure.alone(scenario));
        Attempt.Outcome undisturbed = first == null ? null : first.outcome();
        if (first == null || undisturbed == null || undisturbed.trial() == null) {
            budget.take();
            return Result.NONE;
        }
        ProgramTrials.requireDeterministic(
                Objects.requireNonNull(undisturbed.draft().load()), budget::isOver);
        take(first);
        settingEventsMax = GROWTH * first.mostEvents();
        while (found == null && !budget.isSpent() && invalidInARow <= INVALID_MAX) {
            while (runs.size() < Math.min(AHEAD_MAX, 1 + ended / RUNS_PER_AHEAD)) {
                runs.add(draw());
            }
            take(runs.next(budget.left()));
        }
        // A run on another thread may have found something before the time ran out.
        for (Ended late : found == null && budget.isOver() ? runs.drain() : List.<Ended>of()) {
            if (found == null
                    && late.outcome() != null
                    && !late.outcome().violations().isEmpty()) {
                take(late);
            }
        }
        List<String> untried = searches.getFirst().untried().stream()
                .filter(kind ->
                        searches.stream().allMatch(search -> search.untried().contains(kind)))
                .map(FaultKind::word)
                .toList();
        return new Result(
                found, covered(), anyway, unjudged, untried, endless, unrepeated, firstUnrepeated, unsearched);
    }

    private boolean isOver() {
        return runs.isClosed() || trials.budget().isOver();
    }

    private Predicate<String> wanted(Scenario setting) {
        return property -> !known.contains(property) && !FirstFailure.wantsSomething(setting, property);
    }

    private Supplier<Ended> draw() {
        if (++drawn % RUNS_PER_SETTING == 0 && settings.hasNext()) {
            ScenarioDraft draft = settings.next();
            return () -> open(draft);
        }
        RuleSearch search = searches.get(lots.nextInt(searches.size()));
        RuleSearch.Proposal proposal = search.next();
        Attempt attempt = proposal.attempt;
        return () -> {
            Attempt.Outcome outcome = isOver()
                    ? null
                    : attempt.run(wanted(attempt.own().scenario()), this::isOver)
                            .orElse(null);
            return new Ended(
                    outcome,
                    attempt.mostEvents(),
                    isNew -> search.learn(proposal, Objects.requireNonNull(outcome), isNew));
        };
    }

    /** Runs a setting as it is. From its result on, the setting is searched. */
    private Ended open(ScenarioDraft draft) {
        Setting setting = Setting.of(draft).orElse(null);
        if (setting == null) {
            return new Ended(null, 0, isNew -> {});
        }
        RunSteps steps = new RunSteps(Arena.servers(setting.scenario()));
        Trial trial = Trial.of(setting.scenario(), settingEventsMax, this::isOver, steps);
        List<Trial.Violation> violations = trial == null ? List.of() : trial.violated(wanted(setting.scenario()));
        return new Ended(
                new Attempt.Outcome(draft, trial, violations, steps, Set.of(), false, null),
                trial == null ? 0 : mostEvents(trial),
                isNew -> {
                    if (trial != null) {
                        RandomStreams streams = new RandomStreams(RandomStreams.replicationSeed(seed, searches.size()));
                        searches.add(new RuleSearch(setting, trial, steps, means, mode, streams));
                    } else if (!trials.budget().isOver()) {
                        unsearched++;
                    }
                });
    }

    private void take(Ended run) {
        Attempt.Outcome outcome = run.outcome();
        ended++;
        invalidInARow = outcome == null ? invalidInARow + 1 : 0;
        if (outcome == null) {
            return;
        }
        Trial trial = outcome.trial();
        trials.count(trial);
        run.learner().accept(trial != null && cover(trial.coverage()));
        unjudged += trial == null && !trials.budget().isOver() ? 1 : 0;
        endless += outcome.hasEndlessRule() ? 1 : 0;
        Trial.Violation lost = outcome.unrepeated();
        if (lost != null && unrepeated++ == 0) {
            firstUnrepeated = "with seed " + outcome.draft().value("seed") + ", " + lost.id() + ": "
                    + lost.measured().lines().findFirst().orElse("");
        }
        for (Trial.Violation violation : outcome.violations()) {
            if (found == null) {
                ScenarioDraft alone = FirstFailure.expectingOnly(outcome.draft(), violation.id());
                if (Trials.isChanged(alone) && !trials.isOwedToChanges(alone, violation.id(), run.mostEvents())) {
                    anyway.add(violation.id());
                } else {
                    found = new Failing(
                            alone, violation, Objects.requireNonNull(trial).events());
                    watcher.found(found);
                }
            }
        }
        watcher.tried(outcome.draft(), trial, covered());
    }

    /** Whether a run came by anything that no earlier one did. */
    private boolean cover(Coverage coverage) {
        listsTransitions |= coverage.groups().size() > 1;
        int before = seen.size();
        coverage.groups().keySet().forEach(group -> coverage.hit(group).forEach(hit -> seen.add(group + " " + hit)));
        return seen.size() > before;
    }

    /** For a model that lists no transitions, the behaviours that were observed stand in for them. */
    private int covered() {
        return seen.size()
                + (listsTransitions
                        ? 0
                        : searches.stream()
                                .mapToInt(RuleSearch::behaviours)
                                .max()
                                .orElse(0));
    }
}
