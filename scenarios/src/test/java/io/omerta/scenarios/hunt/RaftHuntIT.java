package io.omerta.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fuzzer against the Raft example. {@code -Domerta.raft.seeds=10} measures how quickly it finds each bug. */
class RaftHuntIT {
    private static final int SEEDS = Integer.getInteger("omerta.raft.seeds", 1);

    /** The seed of the documentation, which needs few runs. */
    private static final int QUICK_SEED = 4;

    private static Scenario raft(String bug, int seed) {
        return ScenarioLoader.load(Path.of("docs/raft/raft.yaml"), List.of("workload.bug=" + bug, "seed=" + seed));
    }

    private static Trials trials(int runs) {
        return new Trials(new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken()));
    }

    private static @Nullable Failing hunt(Scenario scenario, FaultModel model, Trials trials) {
        return Hunt.run(scenario, Set.of(), model, trials, (draft, trial, covered) -> {})
                .failing();
    }

    private static long cpuMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vote-counted-twice", "vote-not-persisted", "stale-term-accepted"})
    void aPlantedBugIsFoundAndTheSameFaultsAreHarmlessWithoutIt(String bug) {
        for (int seed : SEEDS > 1 ? IntStream.rangeClosed(1, SEEDS).toArray() : new int[] {QUICK_SEED}) {
            Scenario scenario = raft(bug, seed);
            assertTrue(Hunt.hasPrey(scenario));
            Trials trials = trials(10_000);
            long before = cpuMillis();
            Failing found = Objects.requireNonNull(hunt(scenario, FaultModel.DEFAULT, trials));
            if (SEEDS > 1) {
                System.out.println(bug + ", seed " + seed + ": "
                        + trials.budget().runs() + " runs, " + (cpuMillis() - before) + " CPU ms");
            }

            assertEquals("election-safety", found.violation().id());
            Trial fixed = trials(1).run(found.draft().with("workload.bug", "none"), Long.MAX_VALUE);
            assertEquals(List.of(), Objects.requireNonNull(fixed).violated());
        }
    }

    @Test
    void everyRunStaysWithinTheFaultModelAndCorrectRaftWithstandsIt() {
        long healed = 4 * VirtualTime.SECOND;
        FaultModel model = FaultModel.of(List.of("crash=1", "duplicate"), 2, healed);
        Set<String> schedules = new TreeSet<>();

        Hunt.Watcher watcher = (draft, trial, covered) -> {
            List<Fault> faults = Objects.requireNonNull(draft.load()).mesh().faults();
            for (Fault fault : faults) {
                assertTrue(fault.healedAt() <= healed, fault::toString);
                assertEquals(1, ((NodeSelector.Ids) fault.nodes()).ids().size());
                assertFalse(
                        fault instanceof ChosenFault chosen && !chosen.choice().isSingle(), fault::toString);
            }
            schedules.add(faults.stream()
                    .map(fault -> fault.mayCrash() ? "Crash" : fault.getClass().getSimpleName())
                    .sorted()
                    .collect(Collectors.joining(" ")));
        };

        for (int seed = 1; seed <= 2; seed++) {
            assertNull(Hunt.run(raft("none", seed), Set.of(), model, trials(100), watcher)
                    .failing());
        }
        assertEquals(Set.of("", "Crash", "Duplicate", "Crash Duplicate", "Duplicate Duplicate"), schedules);
    }

    @Test
    void evenCorrectRaftNeedsItsDisks() {
        assertNotNull(hunt(raft("none", QUICK_SEED), FaultModel.of(List.of("disk-loss"), null, null), trials(2_000)));
    }

    @Test
    void minimisingKeepsARestartWithOrWithoutAFaultModel() {
        Scenario scenario = ScenarioLoader.load(
                Path.of("docs/raft/raft.yaml"),
                List.of("expect=[{metric: network.drop_rate, over: every, at_most: 0}]"));
        FaultModel model = FaultModel.of(List.of("crash=1"), null, null);
        Failing found = Objects.requireNonNull(hunt(scenario, model, trials(100)));

        assertTrue(Minimiser.minimise(found, model, trials(30), smaller -> {})
                .draft()
                .has("faults[0].duration"));
        assertTrue(Minimiser.minimise(found, trials(30), smaller -> {}).draft().has("faults[0].duration"));
    }

    @ParameterizedTest
    @CsvSource({
        "crsh, did you mean",
        "crash=0, from 1 to 20",
        "crash=many, from 1 to 20",
        "loss loss=2, twice",
        "none loss, none alone"
    })
    void aWrongFaultModelIsExplained(String kinds, String message) {
        String said = String.valueOf(assertThrows(
                        InvalidInputException.class, () -> FaultModel.of(List.of(kinds.split(" ")), null, null))
                .getMessage());

        assertTrue(said.contains(message), said);
    }
}
