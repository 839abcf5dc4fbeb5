package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The search where faults are the only means. Most runs have a new seed and {@linkplain SwarmFaults faults drawn afresh}. The others
 * repeat a run that showed something new, with one more fault at one of its steps or inside one of its races: since runs are
 * deterministic, the fault meets exactly that step.
 */
final class SwarmSearch {
    private static final int PARENTS_MAX = 16;
    private static final int BEHAVIOURS_MAX = 100_000;

    /** Of so many runs one repeats an earlier one. Where faults are counted, each has to be well placed, and every other does. */
    private static final int RUNS_PER_REPEAT = 6;

    private record Parent(ScenarioDraft draft, long seed, List<FaultKind> faults, Targets targets) {}

    /** What the run without faults has shown. */
    static final class FirstRun implements ScenarioReplication.TraceWatch {
        final Moments moments = new Moments();
        private final Targets targets;
        private final Census census;
        private boolean isReliable;

        FirstRun(Scenario scenario, FaultModel model) {
            RandomStreams streams = new RandomStreams(scenario.seed());
            Arena arena = Arena.of(scenario, Long.MAX_VALUE, model);
            this.targets = new Targets(0, arena.endNanos(), arena.servers(), streams.stream("hunt.first"));
            this.census = new Census(arena.servers(), streams.stream("hunt.census"));
        }

        @Override
        public void watchNetwork(Network network) {
            isReliable = network.transport() != null;
            targets.watchNetwork(network);
            network.conditions().triggers().observe(census);
        }

        @Override
        public AutoCloseable watch(int replication, EventKernel kernel) throws Exception {
            moments.watch(replication, kernel).close();
            return targets.watch(replication, kernel);
        }
    }

    private final FaultModel model;
    private final Arena arena;
    private final boolean isGuided;
    private final Census census;
    private final RandomStream stream;
    private final SwarmFaults swarm;
    private final AimedFaults aimed;
    private final RaceRestarts restarts = new RaceRestarts();
    private final Set<Targets.Behaviour> seen = new HashSet<>();
    private final List<Parent> parents = new ArrayList<>();
    private final Set<FaultKind> tried = EnumSet.noneOf(FaultKind.class);
    private long runs;
    private boolean hasResult;

    /** @param wholeNanos how long the first run has lasted */
    SwarmSearch(
            ScenarioDraft undisturbed,
            Scenario scenario,
            long wholeNanos,
            FirstRun first,
            FaultModel model,
            boolean isGuided) {
        this.model = model.widened();
        this.arena = Arena.of(scenario, wholeNanos, model);
        this.isGuided = isGuided;
        this.census = first.census;
        this.stream = new RandomStreams(scenario.seed()).stream("hunt.swarm");
        this.swarm = new SwarmFaults(
                arena,
                this.model,
                census,
                first.moments,
                first.targets.delayNanos(),
                first.isReliable,
                isGuided,
                stream);
        this.aimed = new AimedFaults(arena.nodes(), arena.cuttable(), arena.endNanos(), this.model, stream);
        census.endRun(true);
        learn(new Parent(undisturbed, scenario.seed(), List.of(), first.targets));
    }

    /**
     * Makes one run.
     *
     * @param base gives the scenario to which new faults are added
     */
    void next(Supplier<ScenarioDraft> base, AimedSearch.Runner runner) {
        if (isGuided && ++runs % (model.isUnlimited() ? RUNS_PER_REPEAT : 2) == 0 && !parents.isEmpty()) {
            if (!restarts.next(runner)) {
                repeat(runner);
            }
            return;
        }
        SwarmFaults.Schedule schedule = swarm.next();
        ScenarioDraft draft = base.get();
        for (String fault : schedule.faults()) {
            draft = draft.adding("faults", fault);
        }
        run(draft, stream.nextInt(Integer.MAX_VALUE), schedule.kinds(), 0, runner);
    }

    private void repeat(AimedSearch.Runner runner) {
        Parent one = parents.get(stream.nextInt(parents.size()));
        Parent other = parents.get(stream.nextInt(parents.size()));
        Parent parent = other.targets().richness() > one.targets().richness() ? other : one;
        FaultKind kind = swarm.oneOf(swarm.kindsAfter(parent.faults()));
        AimedFaults.Aimed fault = aimed.next(kind, parent.targets());
        run(
                parent.draft().adding("faults", fault.yaml()),
                parent.seed(),
                Stream.concat(parent.faults().stream(), Stream.of(kind)).toList(),
                fault.atNanos(),
                runner);
    }

    /** A run has ended, with a result or without. */
    void ended(boolean hasResult) {
        census.endRun(hasResult);
        this.hasResult = hasResult;
    }

    /** The main kinds of fault that no run with a result has had. */
    List<String> untried() {
        return swarm.mainKinds().stream()
                .filter(kind -> !tried.contains(kind))
                .map(FaultKind::word)
                .toList();
    }

    /** Distinct behaviours of nodes in all runs so far. */
    int behaviours() {
        return seen.size();
    }

    private void run(ScenarioDraft draft, long seed, List<FaultKind> kinds, long fromNanos, AimedSearch.Runner runner) {
        Targets targets = new Targets(fromNanos, arena.endNanos(), arena.servers(), stream);
        runner.run(draft, seed, new ScenarioReplication.TraceWatch() {
            @Override
            public void watchNetwork(Network network) {
                targets.watchNetwork(network);
                network.conditions().triggers().observe(census);
            }

            @Override
            public AutoCloseable watch(int replication, EventKernel kernel) {
                return targets.watch(replication, kernel);
            }
        });
        if (hasResult) {
            tried.addAll(kinds);
            learn(new Parent(draft, seed, kinds, targets));
        } else {
            swarm.hadNoResult(kinds);
        }
    }

    private void learn(Parent run) {
        Targets targets = run.targets();
        boolean isNew = seen.size() < BEHAVIOURS_MAX && seen.addAll(targets.behaviours());
        List<FaultKind> allowed = model.after(run.faults());
        Stream.of(FaultKind.DISK_LOSS, FaultKind.CRASH)
                .filter(allowed::contains)
                .findFirst()
                .ifPresent(crash -> targets.gaps()
                        .forEach((race, gap) ->
                                restarts.offer(race, run.draft(), run.seed(), aimed.restart(crash, gap))));
        // Once nothing is new any more, others take the place of parents that have been tried often.
        if (!targets.behaviours().isEmpty()
                && !allowed.isEmpty()
                && (isNew || parents.size() < PARENTS_MAX || stream.nextInt(PARENTS_MAX / 2) == 0)) {
            if (parents.size() == PARENTS_MAX) {
                parents.remove(0);
            }
            parents.add(run);
        }
    }
}
