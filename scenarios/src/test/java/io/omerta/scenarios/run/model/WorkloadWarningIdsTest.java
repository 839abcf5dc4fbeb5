package io.omerta.scenarios.run.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkloadWarningIdsTest {
    @Test
    void aPluginForFaultsDoesNotChangeTheIdsOfABuiltInWorkload() {
        assertEquals(
                WarningId.CLOCK_SKEW,
                idOfClocks(
                        """
                        workload: {type: sessions, per_day: 1}
                        plugins: [RestartFaults.java]
                        faults: [{type: rolling-restart, at: 0 s, nodes: all, downtime: 10 s}]
                        """));
    }

    @Test
    void theSameSubjectOfAnotherWorkloadIsItsOwn() {
        assertEquals(WarningId.MODEL, idOfClocks("workload: {type: ping}\n"));
    }

    private static WarningId idOfClocks(String keys) {
        String text = "schema_version: 2\nduration: 1 h\nnetwork: {preset: omerta, nodes: 10}\n" + keys;
        return WorkloadWarningIds.of(
                Notice.warning("clocks", "the clocks differ"),
                ScenarioLoader.loadText("s.yaml", text, Path.of("docs", "restart"), List.of()));
    }
}
