package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What a scenario or a command line says takes effect, or is refused. */
class KeptSettingsTest {
    private static final String NETWORK =
            """
            schema_version: 1
            duration: 1 min
            network: {preset: omerta, nodes: 20}
            """;

    private static final String GOSSIP = NETWORK + "workload: {type: gossip, fanout: 4}\n";
    private static final String SESSIONS = NETWORK + "workload: {type: sessions, sessions: 1}\n";

    private static Scenario load(String text, String... overrides) {
        return ScenarioLoader.loadText("kept.yaml", text, Path.of(""), List.of(overrides));
    }

    private static void assertRefused(String part, String text, String... overrides) {
        String message = String.valueOf(assertThrows(InvalidInputException.class, () -> load(text, overrides))
                .getMessage());
        assertTrue(message.contains(part), message);
    }

    private static String at(Scenario scenario, String place) {
        return String.valueOf(
                ScenarioDraft.of(scenario.resolvedYaml(), Path.of("")).yaml(place));
    }

    private static List<Variant> points(String axes) {
        return Objects.requireNonNull(
                        load(GOSSIP + "sweep: {axes: [" + axes + "]}\n").sweep())
                .points();
    }

    @Test
    void anAxisOfWholeObjectsKeepsTheAxesBeforeIt() {
        List<Variant> points =
                points("{key: workload.fanout, values: [1, 6]}, {key: workload, values: [{type: gossip}]}");

        assertEquals(
                List.of("1", "6"),
                points.stream()
                        .map(point -> at(point.scenario(), "workload.fanout"))
                        .toList());
        Scenario alone = load(GOSSIP, points.get(0).asOverrides().toArray(String[]::new));
        assertEquals("1", at(alone, "workload.fanout"));
    }

    @Test
    void aVariantKeepsWhatItSetsBeforeTheType() {
        Scenario scenario =
                load(GOSSIP + "variants: [{name: a, set: {workload.interval: 7 s, workload.type: ping}}]\n");

        assertEquals("\"7 s\"", at(scenario.variant("a"), "workload.interval"));
    }

    @Test
    void aSettingCannotVaryTwice() {
        String twice =
                "[{key: workload.fanout, values: [1, 6]}, {key: seed, values: [2], with: {workload.fanout: [3]}}]";

        assertRefused("\"workload.fanout\" varies twice", GOSSIP + "sweep: {axes: " + twice + "}\n");
        assertRefused("\"workload.fanout\" varies twice", GOSSIP + "swarm: {vary: " + twice + "}\n");
    }

    @Test
    void aSweptSeedKeepsAllItsDigits() {
        assertEquals(
                5_432_109_876_543_210_987L,
                points("{key: seed, values: [5432109876543210987]}")
                        .get(0)
                        .scenario()
                        .seed());
    }

    @Test
    void aSwarmChangesWhatGoesWithASetting() {
        Scenario scenario =
                load(GOSSIP + "swarm: {vary: [{key: network.nodes, values: [30], with: {workload.fanout: [1]}}]}\n");

        assertEquals("1", at(scenario.of(1), "workload.fanout"));
        assertEquals(
                List.of("network.nodes: 30", "workload.fanout: 1"),
                Objects.requireNonNull(scenario.swarm()).choices(1));
    }

    @Test
    void aSwarmVariesTheElementThatItNamesWhicheverAreMissing() {
        Scenario scenario = load(
                GOSSIP
                        + """
                faults:
                  - {type: crash, at: 1 s, nodes: {count: 1}}
                  - {type: pause, at: 2 s, nodes: {count: 1}}
                swarm: {omit: [faults], vary: [{key: "faults[0].at", values: [9 s]}]}
                """);

        for (long seed = 0; seed < 20; seed++) {
            Scenario drawn = scenario.of(seed);
            for (int i = 0; i < drawn.mesh().faults().size(); i++) {
                assertEquals(
                        at(drawn, "faults[" + i + "].type").equals("crash") ? "\"9 s\"" : "\"2 s\"",
                        at(drawn, "faults[" + i + "].at"));
            }
        }
    }

    @Test
    void aChangeOfWhatTheSwarmDrawsIsRefused() {
        String swarm = GOSSIP + "swarm: {vary: [{key: workload, values: [{type: gossip, fanout: 2}]}]}\n";
        String refusal = "workload.fanout would have no effect: each replication draws workload";

        assertRefused(refusal, swarm, "workload.fanout=6");
        assertRefused(refusal, swarm + "variants: [{name: a, set: {workload.fanout: 6}}]\n");
        assertEquals("6", at(load(swarm, "workload.fanout=6", "swarm.vary=[]").of(1), "workload.fanout"));
    }

    @Test
    void whatIsAddedToAListKeepsItsDefault() {
        Scenario scenario =
                load("schema_version: 1\neconomy: {type: double-spend-penalty}\n", "economy.multipliers+=20");

        assertEquals("[1, 5, 10, 20]", at(scenario, "economy.multipliers"));
    }

    @Test
    void nothingIsAddedToWhatIsNoList() {
        assertRefused("nothing can be added to workload.roles.consumers", SESSIONS, "workload.roles.consumers+=node_3");
        assertEquals(
                "[node_3]", at(load(SESSIONS, "workload.metered.strangers+=node_3"), "workload.metered.strangers"));
    }

    @Test
    void aParameterIsNotCutToMilliseconds() {
        assertRefused("must be a whole number of ms", SESSIONS, "workload.parameters.RETRY=1.5 ms");
    }
}
