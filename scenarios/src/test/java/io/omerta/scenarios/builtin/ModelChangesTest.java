package io.omerta.scenarios.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.RunResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModelChangesTest {
    private static final String YAML =
            """
            schema_version: 3
            name: pair
            replications: 1
            duration: 1 min
            network: {preset: omerta, nodes: 8, contention: none}
            workload: {type: sessions, sessions: 1}
            """;

    private final Scenario scenario = Runs.scenario(YAML);

    @Test
    void aRunRecordsTheCurrentRevisionAndPredatesNoChange() {
        RunResult result = Runs.run(scenario).result();
        assertEquals(
                "" + ModelChanges.revision(), result.manifest().dependencies().get("omerta-models"));
        assertEquals(List.of(), ModelChanges.sinceRecorded(scenario, result));
    }

    @Test
    void anOlderRunIsToldOnlyOfChangesToItsWorkload() {
        assertTrue(ModelChanges.sinceRevision(scenario, "0").get(0).contains("repeats its total"));
        assertEquals(List.of(), ModelChanges.sinceRevision(Runs.scenario(YAML, "workload={type: ping}"), "0"));
    }

    @Test
    void theLinkModelIsNamedOnlyForQueuesAndThrottles() {
        String pings = "workload={type: ping}";
        for (String setting :
                List.of("network.contention=queues", "faults=[{type: throttle, at: 1 s, nodes: all, factor: 0.5}]")) {
            assertTrue(ModelChanges.sinceRevision(Runs.scenario(YAML, pings, setting), "3")
                    .get(0)
                    .contains("link model"));
        }
        assertEquals(List.of(), ModelChanges.sinceRevision(Runs.scenario(YAML, pings), "3"));
    }

    @Test
    void theNodeEconomyHasChangesOfItsOwn() {
        Scenario economy = Runs.scenario(
                "schema_version: 3\neconomy: {type: nodes, groups: [{name: all, count: 2, sells: {price: 2 cr}, buys: {per_day: 1}}]}");
        assertTrue(ModelChanges.sinceRevision(economy, "10").get(0).contains("node economy"));
        assertEquals(List.of(), ModelChanges.sinceRevision(economy, "11"));
    }

    @Test
    void aRunOfAnUnknownRevisionAsksForAnUpgrade() {
        for (String revision : List.of("" + (ModelChanges.revision() + 1), "2b")) {
            assertTrue(ModelChanges.sinceRevision(scenario, revision).get(0).endsWith("upgrade omerta"));
        }
    }
}
