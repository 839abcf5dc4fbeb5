package io.omerta.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults of single messages and steps in scenarios, searches and the minimiser, against a protocol file. */
class ChosenFaultsTest {
    private static Scenario hasty(String... changes) {
        List<String> all = new ArrayList<>(List.of("replications=1", "workload.sessions=3", "duration=1 min"));
        all.addAll(List.of(changes));
        return ScenarioLoader.load(Path.of("commit/hasty.yaml"), all);
    }

    private static Trials trials(int runs) {
        return new Trials(new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken()));
    }

    private static Trial run(Scenario scenario) {
        return Objects.requireNonNull(Trial.of(scenario, Long.MAX_VALUE, () -> false));
    }

    /** The faults of each run, of a protocol that withstands them. */
    private static List<List<Fault>> schedules(FaultModel model, boolean isGuided) {
        List<List<Fault>> schedules = new ArrayList<>();
        Hunt.Watcher watcher = (draft, trial, covered) ->
                schedules.add(Objects.requireNonNull(draft.load()).mesh().faults());
        Scenario correct = hasty("workload.file=commit.omt", "workload.sessions=1");
        Hunt.Result result = isGuided
                ? Hunt.run(correct, Set.of(), model, trials(50), watcher)
                : Hunt.runUnguided(correct, Set.of(), model, trials(50), watcher);
        assertNull(result.failing());
        assertEquals(50, schedules.size());
        return schedules;
    }

    @Test
    void aDraftTakesAListOfStrikesThatIsTooLongForTheCommandLine() {
        List<String> strikes = IntStream.rangeClosed(1, 400)
                .mapToObj(nth -> "{type: delay-message, messages: [COMMIT], delay: 3 ms, nth: " + nth + "}")
                .toList();
        assertThrows(InvalidInputException.class, () -> hasty("faults=" + strikes));

        ScenarioDraft listed = ScenarioDraft.of(hasty()).with("faults", strikes.toString());

        assertEquals(400, Objects.requireNonNull(listed.load()).mesh().faults().size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{type: drop-message, messages: [COMMIT], nth: 2}",
                "{type: delay-message, messages: [COMMIT], delay: 6 s}",
                "{type: crash-after, nodes: all, step: send, names: [COMMIT], downtime: 10 s, in_flight: drop}"
            })
    void oneChosenMessageOrStepSplitsAHastyCommit(String fault) {
        assertEquals(List.of(), run(hasty()).violated());
        assertEquals(
                "protocol.OneOutcome",
                run(hasty("faults=[" + fault + "]")).violated().get(0).id());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{type: drop-message, probability: 0.2}",
                "{type: reorder, at: 0 s, nodes: all, probability: 0.3, max_delay: 9 s}"
            })
    void aRateIsMinimisedToOneNamedMessage(String fault) {
        Failing found = Objects.requireNonNull(
                FirstFailure.of(hasty("replications=20", "faults=[" + fault + "]"), null, trials(20)));

        Failing least = Minimiser.minimise(found, trials(400), smaller -> {});

        assertEquals(1, least.draft().length("faults"), least.draft()::text);
        assertEquals("[COMMIT]", least.draft().yaml("faults[0].messages"), least.draft()::text);
        assertFalse(least.draft().has("faults[0].probability"), least.draft()::text);
    }

    @Test
    void reorderedMessagesAreListedAsDelaysThatGiveTheSameRun() {
        Scenario reordered = hasty("faults=[{type: reorder, at: 0 s, nodes: all, probability: 0.7, max_delay: 2 s}]");
        Strikes watch = new Strikes(true);
        Trial before = Objects.requireNonNull(Trial.of(reordered, Long.MAX_VALUE, () -> false, watch));

        List<String> delays = watch.faults(Strikes.Naming.BY_ORDER, Fault.FOREVER, Fault.FOREVER);
        Trial after = run(hasty("faults=" + delays));

        assertTrue(delays.size() > 5, delays::toString);
        for (String metric : List.of("network.sent", "network.delay_mean", "network.delay_p99")) {
            assertEquals(before.metrics().get(metric), after.metrics().get(metric), 0.01, metric);
        }
    }

    @Test
    void countedFaultsStayWithinTheirKindsAndNumbers() {
        Set<String> kinds = new TreeSet<>();
        for (List<Fault> faults : schedules(FaultModel.of(List.of("drop-message=1", "delay-message"), 4, null), true)) {
            assertTrue(faults.size() <= 4, faults::toString);
            assertTrue(faults.stream()
                            .filter(ChosenFault.DropMessage.class::isInstance)
                            .count()
                    <= 1);
            for (Fault fault : faults) {
                assertTrue(((ChosenFault) fault).choice().isSingle(), fault::toString);
                kinds.add(fault.getClass().getSimpleName());
            }
        }
        assertEquals(Set.of("DelayMessage", "DropMessage"), kinds);
    }

    @Test
    void anyNumberOfFaultsHasHealedInTimeAndFeedbackRepeatsEarlierRules() {
        long guided = repeatedFaults(true);
        long unguided = repeatedFaults(false);

        assertTrue(guided > 3 * unguided + 3, guided + " against " + unguided);
    }

    /** How many faults with a probability are the same as in another run, with all their drawn numbers. */
    private static long repeatedFaults(boolean isGuided) {
        long healed = 20 * VirtualTime.SECOND;
        List<List<Fault>> schedules = schedules(FaultModel.of(List.of(), null, healed), isGuided);
        List<Fault> all = schedules.stream().flatMap(List::stream).toList();

        assertEquals(1, schedules.stream().filter(List::isEmpty).count());
        assertTrue(schedules.stream().anyMatch(faults -> faults.size() > 3));
        all.forEach(fault -> assertTrue(fault.healedAt() <= healed, fault::toString));
        assertTrue(all.stream()
                .anyMatch(fault ->
                        fault instanceof ChosenFault chosen && !chosen.names().isEmpty()));
        List<Fault> rates = all.stream()
                .filter(fault ->
                        fault instanceof ChosenFault chosen && !chosen.choice().isSingle())
                .toList();
        return rates.size() - rates.stream().distinct().count();
    }

    @Test
    void aNodeOfOmertasProtocolRestartsAfterAChosenStep() {
        Trial trial = run(ScenarioLoader.load(
                Path.of("protocol/happy-path.yaml"),
                List.of(
                        "replications=1",
                        "expect=[]",
                        "faults=[{type: crash-after, nodes: all, step: receive, nth: 7}]")));

        assertEquals(List.of(), trial.violated());
        assertTrue(trial.coverage().groups().values().stream().anyMatch(group -> group.containsKey("CrashAfter")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: delay-message}                            | needs either delay or max_delay
            {type: drop-message, nth: 2, probability: 0.5}   | has both nth and probability
            {type: drop-message, to: node_99}                | node_99
            {type: crash-after, nodes: all, step: recieve}   | did you mean "receive"
            """)
    void aMistakeIsExplained(String fault, String expected) {
        String said = String.valueOf(assertThrows(InvalidInputException.class, () -> hasty("faults=[" + fault + "]"))
                .getMessage());

        assertTrue(said.contains(expected), said);
    }
}
