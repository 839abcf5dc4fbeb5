package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.network.client.Clients;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.fault.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes away from a scenario what the violation of a property does not need: faults, liars, actions, sessions, nodes, time, until
 * nothing more can go. Equal scenarios and budgets of runs give equal results.
 */
public final class Minimiser extends Shrinker {
    /**
     * What is not a cause: who reads the file, how often it runs, what is expected, and that the network loses nothing, without
     * which it would.
     */
    private static final Pattern KEPT = Pattern.compile(
            "(schema_version|name|title|description|seed|replications|expect|attack|plugins|network\\.loss"
                    + "|workload\\.type)(\\..*|\\[.*)?");

    /** What has to happen before anything can go wrong with an expectation that something happens. */
    private static final Pattern WORK = Pattern.compile("(network|duration|workload)(\\..*|\\[.*)?");

    /** How long ready-made clients wait before their final reads. With less time, a correct protocol fails too. */
    private static final List<String> OF_CLIENTS = List.of(ScheduleMinimiser.CLIENTS, "then");

    private static final Pattern CALL_TIME =
            Pattern.compile(Pattern.quote(ScheduleMinimiser.OPERATIONS) + "\\[\\d+]\\.at");

    private static final Pattern NODE = Pattern.compile("node_([0-9]+)");

    /** Other seeds that are tried where one does no longer do. */
    private static final int SEEDS = 3;

    /** Runs may become longer when faults go, but not for ever. */
    private static final int GROWTH = 3;

    /** A key whose value was no default in so many entries of a list is left in the others, unless several have the same value. */
    private static final int MISSES_MAX = 12;

    /**
     * A scenario that fails.
     *
     * @param draft with the seed in it, one replication, and no variants
     */
    public record Failing(ScenarioDraft draft, Trial.Violation violation, long events) {}

    private final Trials trials;
    private final Consumer<Failing> progress;
    private final long mostEvents;
    private final boolean keepsWork;
    private final boolean isProgram;
    private final boolean hasClients;
    private final boolean hasPluginWorkload;
    private final Attacker attacker;
    private final boolean isOwedToChanges;
    private final Predicate<ScenarioDraft> isAllowed;

    /** The scenario that a draft stands for, or null if it is not allowed. */
    private Function<ScenarioDraft, @Nullable ScenarioDraft> expand = draft -> draft;

    private Failing least;
    private int seeds = 1;

    private Minimiser(Failing failing, FaultModel faults, Trials trials, Consumer<Failing> progress) {
        this.least = failing;
        this.trials = trials;
        this.progress = progress;
        this.mostEvents = GROWTH * failing.events() + 1000;
        Scenario scenario = failing.draft().load();
        this.isProgram = scenario != null && ProgramSpec.of(scenario) != null;
        this.hasClients = scenario != null
                && scenario.subject() instanceof Subject.Mesh mesh
                && ClientsSpec.of(mesh.workload()) != null;
        this.attacker = scenario == null ? Attacker.FAULTS_ONLY : Attacker.of(scenario);
        this.hasPluginWorkload = failing.draft().length("plugins") > 0
                && attacker.parameterKeys().isEmpty();
        if (scenario != null) {
            ProgramTrials.requireDeterministic(scenario, trials.budget()::isOver);
        }
        this.isAllowed = scenario == null || !(scenario.subject() instanceof Subject.Mesh)
                ? draft -> true
                : draft -> {
                    Scenario smaller = draft.load();
                    return smaller != null
                            && smaller.subject() instanceof Subject.Mesh
                            && faults.allowsShrinking(scenario, smaller)
                            && (!attacker.needsHealing() || endless(smaller) <= endless(scenario));
                };
        this.keepsWork = scenario != null
                && FirstFailure.wantsSomething(scenario, failing.violation().id());
        this.isOwedToChanges =
                trials.isOwedToChanges(failing.draft(), failing.violation().id(), mostEvents);
    }

    private static long endless(Scenario scenario) {
        return scenario.mesh().faults().stream()
                .filter(fault -> fault.duration() == Fault.FOREVER)
                .count();
    }

    /** @param progress is told of the smallest scenario so far, after every run */
    public static Failing minimise(Failing failing, Trials trials, Consumer<Failing> progress) {
        return minimise(failing, FaultModel.DEFAULT, false, trials, progress);
    }

    /** The same without leaving the fault model in which the failure was found. */
    public static Failing minimise(Failing failing, FaultModel faults, Trials trials, Consumer<Failing> progress) {
        return minimise(failing, faults, true, trials, progress);
    }

    private static Failing minimise(
            Failing failing, FaultModel faults, boolean isModelStated, Trials trials, Consumer<Failing> progress) {
        Minimiser minimiser = new Minimiser(failing, faults, trials, progress);
        minimiser.leaveOutDefaults();
        Scenario scenario = failing.draft().load();
        ScheduleMinimiser schedule = scenario != null && scenario.subject() instanceof Subject.Mesh
                ? new ScheduleMinimiser(minimiser.new Least(), faults, isModelStated)
                : null;
        if (schedule != null) {
            // A workload that bounds its faults needs time after them, which a shorter run would lack.
            schedule.begin(!minimiser.keepsWork
                    && minimiser.attacker.faults() == Attacker.Faults.AIMED
                    && minimiser.attacker.faultBound().isEmpty());
        }
        while (!trials.budget().isSpent()) {
            ScenarioDraft before = minimiser.least.draft();
            if (schedule != null && minimiser.seeds == 1) {
                schedule.takeAway();
                minimiser.leaveOutDefaults();
            }
            minimiser.takeAway();
            if (withoutDefaults(minimiser.least.draft()).equals(withoutDefaults(before))) {
                if (minimiser.seeds == SEEDS) {
                    break;
                }
                minimiser.seeds = SEEDS;
            }
        }
        minimiser.normalise();
        minimiser.leaveOutDefaults();
        return minimiser.least;
    }

    /**
     * Minimises only what an attacker has added to a scenario.
     *
     * @param failing the scenario with the plan
     * @param expand gives the scenario with a smaller plan, or null if that is not allowed
     * @return with the smallest plan as its draft
     */
    static Failing minimisePlan(
            Failing failing,
            ScenarioDraft plan,
            Function<ScenarioDraft, @Nullable ScenarioDraft> expand,
            Trials trials) {
        Minimiser minimiser = new Minimiser(failing, FaultModel.DEFAULT, trials, less -> {});
        minimiser.expand = expand;
        minimiser.least = new Failing(plan, failing.violation(), failing.events());
        Failing before;
        do {
            before = minimiser.least;
            minimiser.takeAway();
        } while (!minimiser.least.equals(before) && !trials.budget().isSpent());
        return minimiser.least;
    }

    private final class Least implements ScheduleMinimiser.Subject {
        @Override
        public ScenarioDraft least() {
            return least.draft();
        }

        @Override
        public @Nullable Trial attempt(ScenarioDraft draft, Strikes watch) {
            return keepIfFailing(draft, mostEvents, watch);
        }

        @Override
        public boolean isSpent() {
            return trials.budget().isSpent();
        }
    }

    private void takeAway() {
        pass(
                list -> !isKept(list) && !isOfPlugin(list),
                key -> !isKept(key) && !isInsidePluginKey(key) && !ScheduleMinimiser.namesStrike(least.draft(), key),
                place -> seeds == 1
                        && ((!isKept(place) && !isFixed(place))
                                || CALL_TIME.matcher(place).matches()),
                SimplerValue::than);
        renumberNodes();
    }

    @Override
    ScenarioDraft least() {
        return least.draft();
    }

    private boolean isFixed(String place) {
        return isWithin(place, attacker.parameterKeys()) || isOfPlugin(place);
    }

    private static boolean isWithin(String place, List<String> keys) {
        return keys.stream()
                .anyMatch(key -> place.equals(key) || place.startsWith(key + ".") || place.startsWith(key + "["));
    }

    /** Unless a plug-in tells which of its keys are parameters of its protocol, all but the attacker's moves count as such. */
    private boolean isOfPlugin(String place) {
        return hasPluginWorkload && place.startsWith("workload.") && !isWithin(place, attacker.moveKeys());
    }

    /** Removing a part of a key's value would neither keep it nor reset it to its default. */
    private boolean isInsidePluginKey(String place) {
        return isOfPlugin(place) && !place.matches("workload\\.[^.\\[]+");
    }

    private boolean isKept(String place) {
        if (attacker.control() != Attacker.Control.NONE && isWithin(place, attacker.moveKeys())) {
            return false; // lies are neither work nor part of a program
        }
        return KEPT.matcher(place).matches()
                || (isProgram && place.startsWith("workload"))
                || (hasClients && isWithin(place, OF_CLIENTS))
                // With too few servers or a slower network, a correct service makes no progress either.
                || (hasClients
                        && least.violation().id().equals(Clients.PROGRESS)
                        && isWithin(place, List.of("network")))
                || keepsWork && WORK.matcher(place).matches();
    }

    /** Gives the named nodes the first numbers, so that there need not be others before them. */
    private void renumberNodes() {
        Set<Integer> named = new TreeSet<>();
        for (String value : least.draft().values().values()) {
            Matcher node = NODE.matcher(value);
            if (node.matches()) {
                named.add(Integer.valueOf(node.group(1)));
            }
        }
        Map<String, String> names = new LinkedHashMap<>();
        int next = 0;
        for (int node : named) {
            if (node != next) {
                names.put("node_" + node, "node_" + next);
            }
            next++;
        }
        if (!names.isEmpty()) {
            ScenarioDraft renamed = least.draft().renaming(names);
            if (!(isProgram || hasPluginWorkload)
                    || Objects.equals(renamed.yaml("workload"), least.draft().yaml("workload"))) {
                attempt(renamed, false);
            }
        }
    }

    @Override
    boolean attempt(ScenarioDraft draft, boolean mayGrow) {
        long events = mayGrow ? mostEvents : least.events();
        Trial failing = keepIfFailing(draft, events, ScenarioReplication.UNWATCHED);
        String seed = String.valueOf(least.draft().value("seed"));
        for (int other = 1; other < seeds && failing == null; other++) {
            String luck = Integer.toString(seed.equals(Integer.toString(other)) ? seeds : other);
            failing = keepIfFailing(draft.with("seed", luck), events, ScenarioReplication.UNWATCHED);
        }
        return failing != null;
    }

    /**
     * Runs a draft, which becomes the least if it violates the same property.
     *
     * @return null if it is not valid or allowed, if the property holds, or if the budget is spent
     */
    private @Nullable Trial keepIfFailing(ScenarioDraft draft, long mostEvents, ScenarioReplication.TraceWatch watch) {
        String property = least.violation().id();
        ScenarioDraft whole = trials.budget().isSpent() ? null : expand.apply(draft);
        if (whole == null || !isAllowed.test(whole)) {
            return null;
        }
        Trial trial;
        try {
            trial = trials.run(whole, mostEvents, watch);
        } catch (InvalidInputException invalid) {
            return null; // a program may need the nodes that were removed, and an expectation the source of its metric
        }
        Trial.Violation violation = trial == null ? null : trial.of(property);
        if (trial == null
                || violation == null
                || (isProgram && !ProgramTrials.isSameFailure(least.violation(), violation))
                || isOwedToChanges && !trials.isOwedToChanges(whole, property, mostEvents)) {
            progress.accept(least);
            return null;
        }
        least = new Failing(draft, violation, trial.events());
        progress.accept(least);
        return trial;
    }

    /** Writes quantities as scenarios do, such as 2 min for 120000 ms. */
    private void normalise() {
        Scenario whole = least.draft().load();
        if (whole != null) {
            ScenarioDraft draft = ScenarioDraft.of(whole);
            least = new Failing(draft, least.violation(), least.events());
        }
    }

    private void leaveOutDefaults() {
        least = new Failing(withoutDefaults(least.draft()), least.violation(), least.events());
    }

    /** Removes what the scenario would have without being told. */
    public static ScenarioDraft withoutDefaults(ScenarioDraft full) {
        Scenario whole = full.load();
        if (whole == null) {
            return full;
        }
        ScenarioDraft draft = full;
        // Each try loads the scenario, and a list may have thousands of entries.
        Map<List<String>, List<String>> alike = new LinkedHashMap<>();
        for (String key : full.keys()) {
            String type = String.valueOf(full.value(key.replaceFirst("[^.]*$", "type")));
            alike.computeIfAbsent(
                            List.of(key.replaceAll("\\[\\d+]", "[]") + " " + type, String.valueOf(full.yaml(key))),
                            any -> new ArrayList<>())
                    .add(key);
        }
        Map<String, Integer> misses = new HashMap<>();
        for (Map.Entry<List<String>, List<String>> keys : alike.entrySet()) {
            String kind = keys.getKey().getFirst();
            List<String> present = keys.getValue().stream().filter(draft::has).toList();
            if (present.isEmpty()
                    || present.contains("seed")
                    || misses.getOrDefault(kind, 0) >= MISSES_MAX * present.size()) {
                continue;
            }
            ScenarioDraft without = draft;
            for (String key : present) {
                without = without.without(key);
            }
            Scenario same = without.load();
            if (same != null && same.resolvedYaml().equals(whole.resolvedYaml())) {
                draft = without;
            } else {
                misses.merge(kind, 1, Integer::sum);
            }
        }
        return draft;
    }
}
