package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Swarm;
import io.omerta.scenarios.run.chart.SwarmTable;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.verdict.EvidenceBadge;
import io.omerta.scenarios.run.warning.EarlyEnds;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each replication draws which faults and values it has. */
class SwarmTest {
    private static final String SWARM = Runs.GOSSIP
            + """
            faults:
              - {type: crash, at: 1 s, duration: 2 s, nodes: {count: 5}}
              - {type: loss, at: 3 s, duration: 4 s, nodes: all, probability: 0.5}
            swarm:
              omit: [faults]
              vary: [{key: workload.fanout, values: [2, 5]}]
            """;

    private static final int MANY = 64;

    private static Swarm swarm(Scenario scenario) {
        return Objects.requireNonNull(scenario.swarm());
    }

    @Test
    void everyCombinationComesUpAndIsSaid() {
        Swarm swarm = swarm(Runs.scenario(SWARM));
        Set<List<String>> drawn = new HashSet<>();
        for (long seed = 0; seed < MANY; seed++) {
            drawn.add(swarm.choices(seed));
        }

        assertEquals(8, drawn.size());
        assertTrue(drawn.contains(List.of("faults: none", "workload.fanout: 2")));
        assertTrue(drawn.contains(List.of("faults: crash at 1 s, loss at 3 s", "workload.fanout: 5")));
    }

    @Test
    void whatIsSaidIsWhatRuns() {
        Swarm swarm = swarm(Runs.scenario(SWARM));
        for (long seed = 0; seed < MANY; seed++) {
            Scenario scenario = swarm.draw(seed);
            String faults = swarm.choices(seed).get(0);

            assertNull(scenario.swarm());
            assertEquals(
                    (faults.contains("crash") ? 1 : 0) + (faults.contains("loss") ? 1 : 0),
                    scenario.mesh().faults().size(),
                    "seed " + seed);
        }
    }

    @Test
    void ofManyReplicationsTheReportListsThoseThatViolateSomething() {
        Scenario hasty = ScenarioLoader.load(
                Path.of("commit/hasty.yaml"),
                List.of(
                        "replications=400",
                        "workload.sessions=1",
                        "faults=[{type: loss, at: 0 s, nodes: all, probability: 0.1}]",
                        "swarm={omit: [faults]}"));

        List<List<String>> rows = Runs.run(hasty).result().tables().stream()
                .filter(table -> table.id().equals(SwarmTable.ID))
                .findFirst()
                .orElseThrow()
                .rows();

        assertEquals(200, rows.size());
        List<List<String>> late =
                rows.stream().filter(row -> Integer.parseInt(row.get(0)) >= 200).toList();
        assertTrue(late.size() > 5, late::toString);
        late.forEach(row -> assertEquals("faults: loss at 0 s", row.get(2)));
    }

    @Test
    void aDrawThatDoesNotGoTogetherSaysWhy() {
        Swarm swarm = swarm(Runs.scenario(
                SWARM,
                "swarm={vary: [{key: network.nodes, values: [20]}, {key: \"faults[0].nodes.count\", values: [25]}]}"));

        String message = String.valueOf(
                assertThrows(InvalidInputException.class, () -> swarm.draw(1)).getMessage());

        assertTrue(message.contains("are incompatible: network.nodes: 20; faults[0].nodes.count: 25"), message);
        assertTrue(message.contains("faults[0].nodes.count is 25; there are 20 nodes"), message);
    }

    /** One of 144 draws, which the first 200 replications do not have. */
    @Test
    void aRareDrawThatDoesNotGoTogetherIsRefusedBeforeAnythingRuns() {
        String rare =
                "swarm={vary: [{key: network.nodes, values: [20, 30, 40, 50, 60, 70, 80, 90, 100, 110, 120, 130]},"
                        + " {key: \"faults[0].nodes.count\", values: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 25]}]}";

        EarlyRefusal.check(Runs.scenario(SWARM, rare, "replications=200"));
        InvalidInputException refusal = assertThrows(
                InvalidInputException.class,
                () -> EarlyRefusal.check(
                        Runs.scenario(SWARM, rare, "variants=[{name: long, set: {replications: 300}}]")));

        assertTrue(
                String.valueOf(refusal.getMessage())
                        .startsWith("variant \"long\": the swarm settings drawn for seed -2057059759175555328"),
                refusal::getMessage);
    }

    @Test
    void theCheckOfDrawsEndsWhenAllOptionsHaveMet() {
        AtomicInteger looked = new AtomicInteger();

        swarm(Runs.scenario(SWARM)).check(LongStream.range(0, 100_000).peek(seed -> looked.incrementAndGet()));

        assertTrue(looked.get() >= 4 && looked.get() < MANY, looked::toString);
    }

    @Test
    void whatIsDrawnToNoEffectIsWarnedOf() {
        Scenario scenario = Runs.scenario(
                SWARM,
                "faults=[]",
                "expect=[{id: sent, metric: network.sent, at_least: 1}]",
                "swarm={omit: [faults], vary: [{key: workload.fanout, values: [2, 5]},"
                        + " {key: \"expect[0].at_least\", values: [1, 1000000]}]}");

        List<String> warnings = UnusedSettings.of(scenario);

        assertEquals(2, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("of expect[0].at_least has no effect"), warnings::toString);
        assertTrue(warnings.get(1).contains("nothing to omit from faults"), warnings::toString);
        assertEquals(List.of(), UnusedSettings.of(Runs.scenario(SWARM)));
    }

    @Test
    void whatOneValueLeavesWithoutEffectIsWarnedOf() {
        Scenario scenario = Runs.scenario(
                SWARM,
                "faults[0].nodes={fraction: 0.02}",
                "swarm={vary: [{key: network.nodes, values: [60, 10, 12]}]}");

        List<String> warnings = UnusedSettings.of(scenario);

        assertTrue(
                warnings.get(0).contains("where swarm testing draws network.nodes: 10, faults[0] has no node"),
                warnings::toString);
    }

    @Test
    void aMindThatIsDrawnIsKnownBeforeTheRun() throws IOException {
        Path file = Path.of("agents/consumer.yaml");
        String text = ScenarioDraft.of(Files.readString(file), file.resolveSibling(""))
                .with("agents.members[0].decides", "{type: honest}")
                .with(
                        "swarm",
                        "{vary: [{key: 'agents.members[0].decides',"
                                + " values: ['{type: honest}', '{type: llm, model: any, goal: Rent.}']}]}")
                .text();

        Scenario scenario = ScenarioLoader.loadText("drawn.yaml", text, file.resolveSibling(""), List.of());

        assertEquals(
                List.of(Evidence.SCRIPTED, Evidence.REPLAYED),
                EvidenceBadge.of(scenario).evidence());
    }

    @Test
    void aDurationThatIsDrawnIsNotNamedAsThatOfAll() {
        Scenario scenario = Runs.scenario(SWARM + "duration: 1 min\n", "swarm.vary=[{key: duration, values: [9 s]}]");

        assertEquals(
                List.of("the run ended without 5 rumours; the results cover only the time until then"),
                EarlyEnds.of(scenario, List.of("5 rumours")).stream()
                        .map(Warning::message)
                        .toList());
    }

    /** A new option leaves alone what was drawn before. */
    @Test
    void anotherOptionChangesNoOtherChoice() {
        Swarm few = swarm(Runs.scenario(SWARM));
        Swarm more = swarm(Runs.scenario(
                SWARM,
                "swarm.vary=[{key: network.loss, values: [\"on\", \"off\"]}, {key: workload.fanout, values: [2, 5]}]"));
        for (long seed = 0; seed < MANY; seed++) {
            assertTrue(more.choices(seed).containsAll(few.choices(seed)), "seed " + seed);
        }
    }

    @Test
    void aReplicationRepeatsItselfByItsSeed() {
        Scenario whole = Runs.scenario(SWARM, "replications=6");
        RunOutcome all = Runs.run(whole);
        for (int replication = 0; replication < 6; replication++) {
            long seed = RandomStreams.replicationSeed(whole.seed(), replication);
            assertEquals(
                    all.traces().get(replication).trace().sha256(),
                    Runs.run(Runs.scenario(SWARM, "replications=1", "seed=" + seed))
                            .traces()
                            .get(0)
                            .trace()
                            .sha256(),
                    "replication " + replication);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            swarm.omit=[fautls]                                            | unknown key "fautls"
            swarm.omit=[workload.fanout]                                   | workload.fanout must be
            swarm.vary=[{key: workload.fanuot, values: [1]}]               | unknown key "fanuot" in workload
            swarm.vary=[{key: workload.fanout, values: [1, many]}]         | workload.fanout must be a whole number
            """)
    void anOptionThatIsNoneIsFoundBeforeTheRun(String change, String expected) {
        InvalidInputException refused = assertThrows(InvalidInputException.class, () -> Runs.scenario(SWARM, change));
        assertTrue(String.valueOf(refused.getMessage()).contains(expected), refused.getMessage());
    }
}
