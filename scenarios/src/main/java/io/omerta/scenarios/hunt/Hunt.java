package io.omerta.scenarios.hunt;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.model.OwnChecks;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.agents.search.Experiment;
import io.omerta.sim.agents.search.SearchMethod;
import io.omerta.sim.agents.search.SearchSpace.Point;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Coverage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Guided fuzzing of a scenario: tries what {@link HuntSpace} allows until a property is violated, and varies the runs that took rare
 * transitions. Unless the workload asks for random faults,
 * most runs come from a {@link SwarmSearch}, or in plans from an {@link AimedSearch}.
 */
public final class Hunt implements Experiment {
    /** Until so many runs were seen, nobody knows what is rare. */
    private static final int FIRST_RUNS = 16;

    /** Whoever floods a network makes runs long, and shows nothing by that. */
    private static final int GROWTH = 20;

    /** In a large network: so many runs have one seed, and aim at the same nodes. */
    private static final int RUNS_OF_CAST = 20;

    /** Runs with aimed faults for each with random ones. */
    private static final int AIMED = 3;

    /** Drafts that do not load cost no run. A scenario that allows no fault at all must not keep the search going. */
    private static final int INVALID_MAX = 10_000;

    private final @Nullable AimedSearch aimed;
    private final @Nullable SwarmSearch swarm;
    private final int fresh;
    private final RandomStream lots;
    private final HuntSpace space;
    private final Scenario scenario;
    private final long mostEvents;
    private final Set<String> known;
    private final Trials trials;
    private final Watcher watcher;
    private final Map<Point, Double> tried = new LinkedHashMap<>();
    private final Map<String, Integer> seen = new LinkedHashMap<>();
    private final Set<String> anyway = new TreeSet<>();
    private @Nullable Cast cast;
    private boolean listsTransitions;
    private int attempts;
    private int counted;
    private int unjudged;
    private int invalidInARow;
    private @Nullable Failing found;

    private Hunt(
            HuntSpace space,
            @Nullable AimedSearch aimed,
            @Nullable SwarmSearch swarm,
            Scenario scenario,
            long mostEvents,
            Set<String> known,
            Trials trials,
            Watcher watcher) {
        this.fresh = space.moves().freshRuns();
        this.lots = new RandomStreams(scenario.seed()).stream("hunt.lots");
        this.space = space;
        this.aimed = aimed;
        this.swarm = swarm;
        this.scenario = scenario;
        this.mostEvents = mostEvents;
        this.known = known.stream().map(FirstFailure::named).collect(Collectors.toSet());
        this.trials = trials;
        this.watcher = watcher;
    }

    /**
     * What came of a hunt.
     *
     * @param failing what was found, or null
     * @param covered transitions and kinds of faults that any run came by
     * @param anyway properties that were violated, but would have been without the scenario's changes of the protocol, too
     * @param unjudged runs that came to no result, such as those that grew too long
     * @param untried kinds of fault that it should have tried, and that no run with a result had
     */
    public record Result(
            @Nullable Failing failing, int covered, Set<String> anyway, int unjudged, List<String> untried) {
        /** Of a hunt that tried all its faults. */
        public Result(@Nullable Failing failing, int covered, Set<String> anyway, int unjudged) {
            this(failing, covered, anyway, unjudged, List.of());
        }

        /** Of a hunt in which every run was judged. */
        public Result(@Nullable Failing failing, int covered, Set<String> anyway) {
            this(failing, covered, anyway, 0);
        }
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
        return injectsFaults(scenario)
                && !(aimsFaults(scenario) ? faults.widened() : faults)
                        .after(List.of())
                        .isEmpty();
    }

    /** Hunts with the faults that a model allows. */
    public static Result run(Scenario scenario, Set<String> known, FaultModel faults, Trials trials, Watcher watcher) {
        return run(scenario, Means.of(scenario).with(faults, known), Mode.GUIDED, trials, watcher);
    }

    /** The baseline for {@link #run}: the same kinds of fault, drawn for each run without regard to earlier ones. */
    public static Result runUnguided(
            Scenario scenario, Set<String> known, FaultModel faults, Trials trials, Watcher watcher) {
        return run(scenario, Means.of(scenario).with(faults, known), Mode.UNGUIDED, trials, watcher);
    }

    /** The faults that a hunt of a scenario injects, in words. */
    public static String describe(Scenario scenario, FaultModel faults) {
        return (aimsFaults(scenario) ? faults.widened() : faults).toString();
    }

    private static boolean aimsFaults(Scenario scenario) {
        return Attacker.of(scenario).faults() == Attacker.Faults.AIMED;
    }

    /** How runs are chosen. */
    enum Mode {
        GUIDED,
        UNGUIDED,
        /** Guided, within what a plan can express. */
        GUIDED_PLANS,
        /** Independent draws, as a baseline. */
        RANDOM_PLANS
    }

    static Result run(Scenario scenario, Means means, Mode mode, Trials trials, Watcher watcher) {
        FaultModel faults = means.faults();
        boolean onlyLies = means.mayLie() && faults.limits().isEmpty();
        ScenarioDraft draft = FirstFailure.alone(scenario);
        Scenario alone = draft.load();
        boolean plansOnly = mode == Mode.GUIDED_PLANS || mode == Mode.RANDOM_PLANS;
        boolean isAimed = !onlyLies && aimsFaults(scenario);
        SwarmSearch.FirstRun first = new SwarmSearch.FirstRun(scenario, faults);
        Trial undisturbed = trials.run(draft, Long.MAX_VALUE, isAimed && !plansOnly ? first : first.moments);
        if (alone == null || undisturbed == null) {
            return new Result(null, 0, Set.of());
        }
        ProgramTrials.requireDeterministic(alone, trials.budget()::isOver);
        Hunt hunt = new Hunt(
                new HuntSpace(draft, alone, undisturbed.endNanos(), first.moments, means, plansOnly, scenario.seed()),
                isAimed && plansOnly ? new AimedSearch(draft, alone, undisturbed.endNanos(), faults) : null,
                isAimed && !plansOnly
                        ? new SwarmSearch(draft, alone, undisturbed.endNanos(), first, faults, mode == Mode.GUIDED)
                        : null,
                alone,
                mostEvents(undisturbed),
                means.except(),
                trials,
                watcher);
        hunt.judge(draft, undisturbed);
        watcher.tried(draft, undisturbed, hunt.seen.size());
        if (hunt.swarm != null && !hunt.hasMoves() && !hunt.space.needsCast()) {
            while (!hunt.isOver()) {
                hunt.swarm.next(hunt.space::undisturbed, hunt::attempt);
            }
        } else if (mode == Mode.RANDOM_PLANS || mode == Mode.UNGUIDED) {
            while (!hunt.isOver()) {
                hunt.swarmRuns();
                hunt.attempt(names -> hunt.space.at(hunt.anyPoint(), names));
            }
        } else if (hunt.found == null) {
            SearchMethod.EVOLUTION.search(
                    hunt.space.space(),
                    Collections.nCopies(hunt.space.space().sizes().size(), 0),
                    hunt,
                    new RandomStreams(scenario.seed()).stream("hunt.search"));
        }
        return new Result(
                hunt.found,
                hunt.covered(),
                hunt.anyway,
                hunt.unjudged,
                hunt.swarm == null ? List.of() : hunt.swarm.untried());
    }

    @Override
    public @Nullable Double value(Point point, int player) {
        Double known = tried.get(point);
        if (known != null) {
            return known;
        }
        for (int i = 0; i < fresh; i++) {
            sample(anyPoint(), player);
        }
        swarmRuns();
        for (int i = 0; aimed != null && i < AIMED && !isOver(); i++) {
            aimed.next(this::attempt);
            // Only for programs: in other workloads a seed and --runs must go on finding what they have found.
            if (ProgramSpec.of(scenario) != null && !isOver()) {
                aimed.nextRestart(this::attempt);
            }
        }

        return sample(point, player);
    }

    private void swarmRuns() {
        for (int i = 0; swarm != null && i < AIMED && !isOver(); i++) {
            // Most runs have moves beside their faults. Those written for a cast need its seed.
            swarm.next(
                    () -> hasMoves() && !space.needsCast() && lots.nextInt(4) > 0
                            ? space.withMoves(lots)
                            : space.undisturbed(),
                    this::attempt);
        }
    }

    private boolean hasMoves() {
        return space.moves().choices().stream().flatMap(List::stream).anyMatch(option -> !option.isEmpty());
    }

    @Override
    public boolean isComplete() {
        return found != null;
    }

    @Override
    public @Nullable Double sample(Point point, int player) {
        if (isOver()) {
            return null;
        }
        double value = attempt(names -> space.at(point, names));
        tried.put(point, value);
        return found == null ? value : null;
    }

    private Point anyPoint() {
        return new Point(space.space().sizes().stream().map(lots::nextInt).toList());
    }

    /** A run with more events is aborted. */
    static long mostEvents(Trial undisturbed) {
        return GROWTH * undisturbed.events() + 100_000;
    }

    /** For a model that lists no transitions, the behaviours that were observed stand in for them. */
    private int covered() {
        int behaviours = swarm != null ? swarm.behaviours() : aimed != null ? aimed.behaviours() : 0;
        return seen.size() + (listsTransitions ? 0 : behaviours);
    }

    private boolean isOver() {
        return found != null || trials.budget().isSpent() || invalidInARow > INVALID_MAX;
    }

    /**
     * Runs a draft with a seed of its own, or with that of its cast; gives how much the run tells.
     *
     * @param drafted makes it, given what puts nodes in the place of parts
     */
    private double attempt(Function<UnaryOperator<String>, ScenarioDraft> drafted) {
        long seed = RandomStreams.replicationSeed(scenario.seed(), ++attempts);
        if (!space.needsCast()) {
            return attempt(drafted.apply(UnaryOperator.identity()), seed, ScenarioReplication.UNWATCHED);
        }
        if (cast == null || attempts % RUNS_OF_CAST == 0) {
            cast = new Cast(scenario.mesh().network().nodes(), seed);
            attempt(space.undisturbed(), seed, cast);
        }
        return isOver() ? 0 : attempt(drafted.apply(cast::fill), cast.seed(), ScenarioReplication.UNWATCHED);
    }

    private double attempt(ScenarioDraft unseeded, long seed, ScenarioReplication.TraceWatch watch) {
        ScenarioDraft draft = unseeded.with("seed", Long.toString(seed));
        long before = trials.budget().runs();
        Trial trial;
        try {
            trial = trials.run(draft, mostEvents, watch);
        } catch (InvalidInputException invalid) {
            if (ProgramSpec.of(scenario) == null) {
                throw invalid;
            }
            throw new InvalidInputException(
                    invalid.getMessage() + "\nto repeat it, run the scenario with: --replications 1 --seed " + seed
                            + " --set 'faults=" + draft.yaml("faults") + "'",
                    invalid);
        }
        if (swarm != null && trial != null && ProgramTrials.isCheckOutOfTime(trial)) {
            trial = null;
        }
        boolean ran = trials.budget().runs() > before;
        invalidInARow = ran ? 0 : invalidInARow + 1;
        double value = trial == null ? 0 : judge(draft, trial);
        if (ran) {
            if (swarm != null) {
                swarm.ended(trial != null);
            }
            unjudged += trial == null && !trials.budget().isOver() ? 1 : 0;
            watcher.tried(draft, trial, covered());
        }
        return value;
    }

    private double judge(ScenarioDraft draft, Trial trial) {
        for (Trial.Violation violation : trial.violated()) {
            if (found == null
                    && !known.contains(violation.id())
                    && !FirstFailure.wantsSomething(scenario, violation.id())) {
                ScenarioDraft alone = FirstFailure.expectingOnly(draft, violation.id());
                if (Trials.isChanged(alone) && !trials.isOwedToChanges(alone, violation.id(), mostEvents)) {
                    anyway.add(violation.id());
                } else {
                    found = new Failing(alone, violation, trial.events());
                }
            }
        }
        return surprise(trial.coverage());
    }

    /** How much a run tells by what it came by: the sum of -log p over it, p being how often runs come by that. */
    private double surprise(Coverage coverage) {
        listsTransitions = coverage.groups().size() > 1;
        double surprise = 0;
        for (String group : coverage.groups().keySet()) {
            List<String> hits = coverage.hit(group);
            for (String hit : hits) {
                int times = seen.merge(group + " " + hit, 1, Integer::sum);
                surprise -= StrictMath.log((double) times / (counted + 1));
            }
        }
        counted++;
        return counted <= FIRST_RUNS ? 0 : surprise;
    }
}
