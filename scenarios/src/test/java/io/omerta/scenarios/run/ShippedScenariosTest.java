package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.builtin.ScenarioGroup;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.economics.society.SocietyStudy;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.kernel.ReferenceKernel;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Every shipped scenario, scaled down, on both event lists and on the reference kernel; sessions with another engine on each. */
class ShippedScenariosTest {
    private static final int NODES = 60;
    private static final long MOST_EVENTS = 300_000;

    /** They take minutes, and share no code with the protocol. */
    private static final boolean RUNS_REFERENCE_STUDIES = "all".equals(System.getProperty("omerta.studies"));

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> heapWheelAndReferenceKernelGiveTheSameTraceAndObservations() throws IOException {
        return files().stream()
                .filter(file -> RUNS_REFERENCE_STUDIES || ScenarioGroup.of(file) != ScenarioGroup.REFERENCE_STUDIES)
                .map(file -> DynamicTest.dynamicTest(
                        file.getParent().getFileName() + "/" + file.getFileName(), () -> assertKernelsAgree(file)));
    }

    @Test
    void aScenarioFileIsFound() throws IOException {
        assertFalse(files().isEmpty());
    }

    /** The control: what is compared above depends on what is run. */
    @Test
    void anotherSeedGivesOtherTraces() throws IOException {
        Path file = Path.of("agents", "owners-v3.yaml");
        List<String> other = new ArrayList<>(scaling(file));
        other.add("seed=2");

        assertNotEquals(
                traces(run(
                        alternatives(ScenarioLoader.load(file, scaling(file))).get(0), ReferenceKernel::new)),
                traces(run(alternatives(ScenarioLoader.load(file, other)).get(0), ReferenceKernel::new)));
    }

    /** A scenario of which scaling leaves too little, such as one short rental, is compared as it is written. */
    private static void assertKernelsAgree(Path file) {
        if (!assertKernelsAgree(file, scaling(file))) {
            assertKernelsAgree(file, List.of());
        }
    }

    /** Returns false if the scaling leaves too few events to compare. */
    private static boolean assertKernelsAgree(Path file, List<String> scaling) {
        List<Scenario> fast = alternatives(ScenarioLoader.load(file, scaling));
        List<Scenario> reference = runBy("reference", file, scaling, fast);
        List<Scenario> compared = runBy("compared", file, scaling, fast);
        for (int i = 0; i < fast.size(); i++) {
            Scenario scenario = fast.get(i);
            assertTrue(
                    scenario.subject() instanceof Subject.Economy
                            || scenario.mesh().network().nodes().count() <= NODES,
                    () -> file + " cannot be scaled down: a variant sets network.nodes");
            List<ReplicationFindings> expected = run(reference.get(i), ReferenceKernel::new);
            long events = expected.stream()
                    .mapToLong(findings -> findings.trace().events())
                    .sum();
            if (!scaling.isEmpty() && events < fewestEvents(scenario)) {
                return false;
            }
            assertTrue(events > 0, () -> file + " does nothing");
            assertTrue(events < MOST_EVENTS, () -> file + " is not small when scaled down: " + events + " events");
            assertEquals(List.of(), sharedLabels(expected.get(0)), "metrics that a reader cannot tell apart");

            for (QueueKind queue : QueueKind.values()) {
                List<ReplicationFindings> actual =
                        run(queue == QueueKind.HEAP ? compared.get(i) : scenario, () -> new PrimitiveKernel(queue));
                assertEquals(traces(expected), traces(actual), queue.name());
                assertEquals(observations(expected), observations(actual), queue.name());
                assertEquals(seen(expected), seen(actual), queue.name());
            }
        }
        return true;
    }

    private static List<String> sharedLabels(ReplicationFindings findings) {
        Set<String> seen = new TreeSet<>();
        return findings.observations().stream()
                .map(Observation::label)
                .filter(label -> !seen.add(label))
                .toList();
    }

    private static List<Scenario> runBy(String engine, Path file, List<String> scaling, List<Scenario> usual) {
        if (usual.stream()
                .anyMatch(scenario -> scenario.subject() instanceof Subject.Economy
                        || !(scenario.mesh().workload() instanceof SessionsSpec))) {
            return usual;
        }
        List<String> settings = new ArrayList<>(scaling);
        settings.add("workload.engine=" + engine);
        return alternatives(ScenarioLoader.load(file, settings));
    }

    /** A study without a clock of its own may be a table: one event for its only round, and one for what it leaves behind. */
    private static long fewestEvents(Scenario scenario) {
        boolean hasClock =
                !(scenario.subject() instanceof Subject.Economy economy) || economy.study() instanceof SocietyStudy;
        return hasClock ? 101 : 2L * scenario.replications();
    }

    /** Overrides that make a scenario small and leave what it is about. */
    private static List<String> scaling(Path file) {
        Scenario scenario = ScenarioLoader.load(file, List.of());
        if (scenario.subject() instanceof Subject.Economy economy) {
            return switch (economy.study().type()) {
                case "society" -> List.of("economy.days=150", "replications=" + Math.min(2, scenario.replications()));
                case "cloud-impact", "cloud-sweep" -> List.of("economy.hours=60", "replications=2");
                case "reliability-market", "reliability-premium", "reliability-equilibrium" ->
                    List.of("economy.rounds=1", "replications=2");
                case "nodes" -> List.of("duration=6 d", "warm_up=0 s", "replications=1");
                case "compute-market" -> List.of("economy.days=10", "replications=2");
                default -> List.of("replications=2"); // a table, or a few rounds
            };
        }
        WorkloadSpec workload = scenario.mesh().workload();
        if (workload instanceof SessionsSpec sessions) {

            // An idle network does nothing, and daily sessions begin after two hours.
            int nodes = Math.min(NODES, scenario.mesh().network().nodes().count());
            boolean isLargeJob = sessions.metered().job() != null && nodes > 50;
            return List.of("network.nodes=" + nodes, "replications=1", isLargeJob ? "duration=1 h" : "duration=3 h");
        }
        String less;
        if (workload instanceof WorkloadSpec.BlockPropagation) {
            less = "workload.blocks=3";
        } else if (workload instanceof WorkloadSpec.Gossip) {
            less = "workload.messages=10";
        } else if (workload instanceof WorkloadSpec.Ping) {
            less = "duration=20 s";
        } else {
            return scalingOfModel(scenario, workload.type());
        }
        return List.of("network.nodes=" + NODES, "replications=2", less);
    }

    private static List<String> scalingOfModel(Scenario scenario, String type) {

        if (type.equals("plan")) {
            return List.of("replications=3"); // idle nodes do nothing, so a short plan is some forty events
        }
        boolean isLong = type.equals("mempool") || (type.equals("club") && scenario.swarm() != null);
        String time = isLong ? "duration=3 d" : "replications=1";
        return scenario.mesh().network().nodes().count() > NODES
                ? List.of("network.nodes=" + NODES, "replications=1", time)
                : List.of("replications=1", time);
    }

    private static List<Scenario> alternatives(Scenario scenario) {
        return scenario.variants().isEmpty()
                ? List.of(scenario)
                : scenario.variants().stream().map(Variant::scenario).toList();
    }

    private static List<ReplicationFindings> run(Scenario scenario, Supplier<EventKernel> kernels) {
        return Replications.run(
                        scenario.seed(),
                        scenario.replications(),
                        1,
                        new ScenarioReplication(scenario, ScenarioReplication.UNWATCHED, any -> kernels.get()),
                        (completed, total, events) -> {},
                        new CancellationToken())
                .values();
    }

    private static List<ReplicationTrace> traces(List<ReplicationFindings> findings) {
        return findings.stream().map(ReplicationFindings::trace).toList();
    }

    private static List<?> observations(List<ReplicationFindings> findings) {
        return findings.stream().map(ReplicationFindings::observations).toList();
    }

    /** Checks tell how many cases they saw: one that asks for fewer steps than can touch it sees fewer than in the reference. */
    private static List<?> seen(List<ReplicationFindings> findings) {
        return findings.stream()
                .map(each -> List.of(
                        each.checks(),
                        each.coverage(),
                        each.records().stream()
                                .map(records -> Arrays.deepToString(records.rows()))
                                .toList()))
                .toList();
    }

    private static List<Path> files() throws IOException {
        Path current = Path.of("").toAbsolutePath();
        Path module = Files.exists(current.resolve("scenarios")) ? current.resolve("scenarios") : current;
        try (Stream<Path> all = Files.walk(module)) {
            return all.filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> !file.startsWith(module.resolve("src")))
                    .filter(file -> !file.startsWith(module.resolve("target")))
                    .filter(file -> !SuiteLoader.isSuite(file))
                    .sorted()
                    .toList();
        }
    }
}
